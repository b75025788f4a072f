import { protocolTests } from "./protocol-tests.ts";

await protocolTests("primary-backup");
