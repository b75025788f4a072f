import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("pn-counter");
