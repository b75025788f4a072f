import { protocolTests } from "./protocol-tests.ts";

await protocolTests("multi-paxos");
