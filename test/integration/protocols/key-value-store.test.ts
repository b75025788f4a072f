import { protocolTests } from "./protocol-tests.ts";

await protocolTests("key-value-store");
