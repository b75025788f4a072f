import { protocolTests } from "./protocol-tests.ts";

await protocolTests("conflict-resolution");
