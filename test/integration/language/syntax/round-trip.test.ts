/** Tests that printing and parsing are inverses, on the example models and on random trees. */
import { describe, expect, it } from "vitest";
import { print } from "../../../../src/language/syntax/index.ts";
import { standardSample } from "../../../sample.ts";
import { commentsOf, examples, parseCleanly, withoutSpans } from "../../../unit/language/syntax/compare.ts";
import { roundTripTests } from "./round-trip.suite.ts";

describe.each(examples)("$name", ({ text }) => {
  const tree = parseCleanly(text);
  const printed = print(tree);

  it("prints to a text with the same tree", () => {
    expect(withoutSpans(parseCleanly(printed))).toEqual(withoutSpans(tree));
  });
  it("is formatted idempotently", () => {
    expect(print(parseCleanly(printed))).toBe(printed);
  });
  it("keeps every comment, in order", () => {
    expect(commentsOf(parseCleanly(printed))).toEqual(commentsOf(tree));
  });
  it.each(["ascii", "unicode"] as const)("means the same in %s", (spelling) => {
    const respelt = print(tree, { spelling });
    const back = print(parseCleanly(respelt), { spelling: spelling === "ascii" ? "unicode" : "ascii" });
    const again = print(parseCleanly(back), { spelling });
    expect(withoutSpans(parseCleanly(again))).toEqual(withoutSpans(parseCleanly(respelt)));
    if (spelling === "ascii") expect(respelt.replace(/\/\/.*|"[^"\n]*"/g, "")).not.toMatch(/[∀∃∈∧∨¬→≠≤≥□◇]/u);
  });
});

roundTripTests(standardSample);
