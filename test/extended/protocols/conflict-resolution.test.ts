import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("conflict-resolution");
