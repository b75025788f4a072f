import { protocolTests } from "./protocol-tests.ts";

await protocolTests("failure-detector");
