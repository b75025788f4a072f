import { protocolTests } from "./protocol-tests.ts";

await protocolTests("three-phase-commit");
