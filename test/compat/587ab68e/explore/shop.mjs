import { createServer } from "node:http";

export const serve = (bank) => createServer((_, response) => bank.charge().catch(() => {}).then(() => response.end())).listen(3000);
