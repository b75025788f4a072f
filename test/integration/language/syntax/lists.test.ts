/**
 * Tests that bulleted `∧` and `∨` lists group by column. A formula means what its layout shows, also after formatting
 * or reindenting. Moving one line by a column or two either keeps the meaning or causes an error.
 */
import { describe, expect, it } from "vitest";
import { standardSample } from "../../../sample.ts";
import { syntaxErrorsOf } from "../../../unit/language/syntax/compare.ts";
import { formulaOf, listLayoutTests, meaning } from "./lists.suite.ts";

/** Parses a formula indented as in this file. Returns its fully parenthesized form, or its diagnostics. */
function reading(text: string): string {
  const lines = text.split("\n").map((line) => line.replace(/^ {6}/, ""));
  const whole = `model M\ninvariant I:${lines.join("\n")}\n`;
  const errors = syntaxErrorsOf(whole);
  if (errors.length > 0) return errors.join("\n");
  const bare = JSON.stringify(meaning(formulaOf(whole)));
  const same = (other: string) => JSON.stringify(meaning(formulaOf(`model M\ninvariant I: ${other}`))) === bare;
  return readings.find(same) ?? bare;
}

const readings = [
  "a ∧ (b ⇒ c) ∧ d",
  "(∀ x ∈ S: p(x)) ∧ q",
  "∀ x ∈ S: (p(x) ∧ q)",
  "(a ∨ b) ∧ c",
  "(if a then b else c) ∧ d",
  "(match m { A: a, B: b ∧ c }) ∧ d",
  "(a ∧ b) ⇒ c",
  "a ∧ b",
  "a ∧ (b ∨ c)",
  "a ⇒ (b ⇒ c)",
  "f(a ∧ b, {c ∨ d}) ∧ a",
  "¬(a ∧ b)",
  "a = (b ∧ c)",
];

describe("a list", () => {
  it.each([
    [
      `
      ∧ a
      ∧ b ⇒ c
      ∧ d`,
      "a ∧ (b ⇒ c) ∧ d",
    ],
    [
      `
      ∧ ∀ x ∈ S: p(x)
      ∧ q`,
      "(∀ x ∈ S: p(x)) ∧ q",
    ],
    [
      `
      ∧ ∨ a
        ∨ b
      ∧ c`,
      "(a ∨ b) ∧ c",
    ],
    [
      `
      and or a
          or b
      and c`,
      "(a ∨ b) ∧ c",
    ],
    [
      `
      ∧ if a then b else c
      ∧ d`,
      "(if a then b else c) ∧ d",
    ],
    [
      `
      ∧ match m { A: a,
        B: b ∧ c }
      ∧ d`,
      "(match m { A: a, B: b ∧ c }) ∧ d",
    ],
    [
      `
      (∧ a
       ∧ b)
      ⇒ c`,
      "(a ∧ b) ⇒ c",
    ],
    [
      `
      ∀ x ∈ S:
        p(x)
      ∧ q`,
      "∀ x ∈ S: (p(x) ∧ q)",
    ],
    [
      `
      ∧ f(∧ a
          ∧ b, {
   ∨ c
   ∨ d })
      ∧ a`,
      "f(a ∧ b, {c ∨ d}) ∧ a",
    ],
    [
      ` ¬∧ a
                    ∧ b`,
      "¬(a ∧ b)",
    ],
    [
      ` a = ∧ b
                       ∧ c`,
      "a = (b ∧ c)",
    ],
    [
      `
      ∧ a    // here
  // and here

      ∧ ∨ b
          // and further in
        ∨ c`,
      "a ∧ (b ∨ c)",
    ],
    [
      `
      \t∧ a\r
      \t∧ ∨ b\r
      \t  ∨ c`,
      "a ∧ (b ∨ c)",
    ],
    [" ∧ a ∧ b", "a ∧ b"],
    [" a ⇒ b ⇒ c", "a ⇒ (b ⇒ c)"],
  ])("%s", (text, meant) => {
    expect(reading(text)).toBe(meant);
  });

  it.each([
    [
      "one column off",
      `
      ∧ ∀ x ∈ S: p(x)
       ∧ q`,
      "4:2 misleading-layout: this `∧` is not aligned with the bullets of its list",
    ],
    [
      "pasted after a colon",
      ` ∧ a
         ∧ b`,
      "3:4 misleading-layout: this `∧` is in column 4, but the bullets of the list are in column 14",
    ],
    [
      "with another operator below",
      `
      ∧ a
      ∧ b
      ⇒ c`,
      "5:1 misleading-layout: `⇒` cannot directly follow a bulleted list",
    ],
    [
      "whose first item has no bullet",
      `
      a ∨ b
      ∧ c`,
      "4:1 misleading-layout: `∧` at the start of this line applies only to `b`",
    ],
    [
      "below a quantifier",
      `
      ∀ x ∈ S: p(x)
      ∧ q`,
      "4:1 misleading-layout: `∧` at the start of this line applies only to `p(x)`",
    ],
    [
      "below a `choose`",
      `
      a = choose x in S where p(x)
      ∧ q`,
      "4:1 misleading-layout: `∧` at the start of this line applies only to `p(x)`",
    ],
    [
      "with an operator that appears to continue only the last item",
      `
      a
      ∧ b
        ∨ c`,
      "5:3 misleading-layout: `∨` at the start of this line applies to more than the line above",
    ],
    [
      "with an item that continues to the left of its bullet",
      `
        ∧ a =
      b
        ∧ c`,
      "4:1 misleading-layout: this continues the `∧` item above, but is not indented past its `∧`",
    ],
    [
      "with an incomplete item",
      `
        ∧ a ⇒
        ∧ b`,
      "3:7 syntax: this line is unfinished",
    ],
    [
      "indented with spaces and tabs",
      `
          ∧ a
      \t∧ b`,
      "4:2 misleading-layout: the alignment of this line with the `∧` above depends on the tab width",
    ],
  ])("%s is an error", (_, text, diagnostic) => {
    expect(reading(text)).toContain(diagnostic);
  });
});

describe("`⇒`, `⇔`, `⇝` and `until` have no relative precedence", () => {
  const message = "requires parentheses, because their precedence differs between languages";

  it.each(["a ⇒ b ⇝ c", "a => b <=> c", "a ⇔ b until c ⇒ d"])("%s is an error", (text) => {
    expect(reading(` ${text}`)).toContain(message);
  });

  it("the error shows both groupings", () => {
    const [diagnostic, ...others] = syntaxErrorsOf("model M\nassume a ⇝ b until c");
    expect(others).toEqual([]);
    expect(diagnostic).toContain(message);
    expect(diagnostic).toContain("write `(a ⇝ b) until c` or `a ⇝ (b until c)`");
  });
});

it("a misaligned list after a prefix operator is an error", () => {
  expect(reading(" ¬∧ a\n   ∧ b")).toMatch(/^3:4 misleading-layout: this `∧` is in column 4/);
});

listLayoutTests(standardSample);
