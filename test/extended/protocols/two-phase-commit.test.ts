import { extendedProtocolTests } from "./extended-tests.ts";

await extendedProtocolTests("two-phase-commit");
