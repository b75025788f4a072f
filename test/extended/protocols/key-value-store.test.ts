import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("key-value-store");
