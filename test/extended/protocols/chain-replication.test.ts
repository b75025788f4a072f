import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("chain-replication");
