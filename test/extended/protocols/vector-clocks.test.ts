import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("vector-clocks");
