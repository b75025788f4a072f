/** Includes a few small bundled models, once and twice. `test/e2e/models/included.test.ts` includes them all. */
import { describe, it } from "vitest";
import { expectSameStates, expectSeparateCopies } from "../../../e2e/models/included.ts";

describe.each(["two-phase-commit", "lease-lock", "pn-counter"])("%s", (name) => {
  it("has its own states when it is included once", () => expectSameStates(`models/${name}.spec`, 20_000));
  it("can be included twice", () => expectSeparateCopies(`models/${name}.spec`));
});
