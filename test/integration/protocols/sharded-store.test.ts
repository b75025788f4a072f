import { protocolTests } from "./protocol-tests.ts";

await protocolTests("sharded-store");
