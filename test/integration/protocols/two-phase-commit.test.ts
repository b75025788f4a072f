import { protocolTests } from "./protocol-tests.ts";

await protocolTests("two-phase-commit");
