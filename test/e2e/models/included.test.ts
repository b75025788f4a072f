// @module-tag slow
/** Includes every bundled model, once and twice. */
import { describe, it } from "vitest";
import { models, specs } from "./expectations.ts";
import { expectSameStates, expectSeparateCopies } from "./included.ts";

describe.each([...models, ...["known-bugs", "proofs", "from-tla"].flatMap((name) => specs(`models/${name}`))])(
  "%s",
  (path) => {
    it("has its own states when it is included once", () => expectSameStates(path, 300_000));
    it("can be included twice", () => expectSeparateCopies(path));
  },
);
