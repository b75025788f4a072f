import { readFile } from "node:fs/promises";

const key = (await readFile(new URL(import.meta.url), "utf8")).slice(0, 6);
await new Promise((resolve) => setTimeout(resolve, 1));
const add = async ({ db }) => void (await db.set(key, ((await db.get(key)) ?? 0) + 1));

export default { stores: { db: new Map() }, nodes: { a: add, b: add }, atEnd: ({ db }) => db.get(key) === 2 };
