import { protocolTests } from "./protocol-tests.ts";

await protocolTests("chain-replication");
