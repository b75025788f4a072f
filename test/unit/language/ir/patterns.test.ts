/**
 * Checks random lists of nested patterns against brute-force matching: which lists are rejected, and which arm is
 * taken.
 */
import { expect, it } from "vitest";
import { standardSample } from "../../../sample.ts";
import { compare } from "../../checker/engine/differential.ts";
import { patternTests, types } from "./patterns.suite.ts";
import { modelOf } from "./program.ts";

it("compiles arms that a constant None can never match", () => {
  const model = `${types} state m: Mode = Read
    action look { let x: Option<Turn> = None match x { Some(In(v, None)) { m := v } Some(t) { m := t.mode } None { } }
      if x is Some { m := x.value.mode } }`;
  expect(compare(modelOf(model)).difference).toBeUndefined();
});

patternTests(standardSample);
