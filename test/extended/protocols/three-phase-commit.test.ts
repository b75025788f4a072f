import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("three-phase-commit");
