import { test } from "node:test"; // or from "vitest"
import { lockstep } from "lockstep";
import definition from "./index.mjs";

test("the system conforms to its model", { timeout: 120_000 }, ({ signal }) => lockstep(definition, {}, { signal }));
