import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("failure-detector");
