/**
 * Tests that bulleted `∧` and `∨` lists group by column. A formula means what its layout shows, also after formatting
 * or reindenting. Moving one line by a column or two either keeps the meaning or causes an error or a deprecation
 * warning.
 */
import { describe, expect, it } from "vitest";
import { positionAt } from "../../../../src/base/source/index.ts";
import { print } from "../../../../src/language/syntax/index.ts";
import { standardSample } from "../../../sample.ts";
import { parseCleanly, syntaxErrorsOf } from "../../../unit/language/syntax/compare.ts";
import { formulaIn, formulaOf, listLayoutTests, meaning } from "./lists.suite.ts";

/** Parses a formula indented as in this file. Returns its fully parenthesized form, or its diagnostics. */
function reading(text: string): string {
  const lines = text.split("\n").map((line) => line.replace(/^ {6}/, ""));
  const whole = `model M\ninvariant I:${lines.join("\n")}\n`;
  const errors = syntaxErrorsOf(whole);
  if (errors.length > 0) return errors.join("\n");
  const [warning] = parseCleanly(whole).deprecations ?? [];
  if (warning?.span) {
    const { line, column } = positionAt(warning.span.source, warning.span.start);
    const read = /as `(.*)`\. /.exec(warning.hint ?? "")?.[1];
    // Under the current rules, the formatted text must have the meaning that the warning states.
    const formatted = parseCleanly(print(parseCleanly(whole)));
    expect(formatted.deprecations).toBeUndefined();
    expect(meaning(formulaIn(formatted))).toEqual(meaning(formulaOf(`model M\ninvariant I: ${read}`)));
    return `${line}:${column} ${warning.message.replace("deprecated grouping: ", "")} | read as ${read}`;
  }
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
      "4:2 this `∧` is not aligned with the bullets of its list | read as ∀ x ∈ S: p(x) ∧ q",
    ],
    [
      "pasted after a colon",
      ` ∧ a
         ∧ b`,
      "3:4 this `∧` is in column 4, but the bullets of the list are in column 14 | read as a ∧ b",
    ],
    [
      "with another operator below",
      `
      ∧ a
      ∧ b
      ⇒ c`,
      "5:1 `⇒` cannot directly follow a bulleted list | read as a ∧ b ⇒ c",
    ],
    [
      "whose first item has no bullet",
      `
      a ∨ b
      ∧ c`,
      "4:1 `∧` at the start of this line applies only to `b` | read as a ∨ (b ∧ c)",
    ],
    [
      "below a quantifier",
      `
      ∀ x ∈ S: p(x)
      ∧ q`,
      "4:1 `∧` at the start of this line applies only to `p(x)` | read as ∀ x ∈ S: p(x) ∧ q",
    ],
    [
      "below a `choose`",
      `
      a = choose x in S where p(x)
      ∧ q`,
      "4:1 `∧` at the start of this line applies only to `p(x)` | read as a = choose x in S where p(x) ∧ q",
    ],
    [
      "with an operator that appears to continue only the last item",
      `
      a
      ∧ b
        ∨ c`,
      "5:3 `∨` at the start of this line applies to more than the line above | read as (a ∧ b) ∨ c",
    ],
    [
      "with an item that continues to the left of its bullet",
      `
        ∧ a =
      b
        ∧ c`,
      "4:1 this continues the `∧` item above, but is not indented past its `∧` | read as a = b ∧ c",
    ],
    [
      "with an incomplete item",
      `
      ∧ a ⇒
      ∧ b`,
      "3:3 the bullets of this list are not aligned | read as a ⇒ b",
    ],
    [
      "indented with spaces and tabs",
      `
          ∧ a
      \t∧ b`,
      "4:2 the alignment of this line with the `∧` above depends on the tab width | read as a ∧ b",
    ],
  ])("%s is deprecated", (_, text, diagnostic) => {
    expect(reading(text)).toBe(diagnostic);
  });
});

describe("`⇒`, `⇔`, `⇝` and `until` have no relative precedence", () => {
  const message = "requires parentheses, because their precedence differs between languages";

  it.each([
    ["a ⇒ b ⇝ c", "(a ⇒ b) ⇝ c"],
    ["a => b <=> c", "(a => b) <=> c"],
    ["a ⇔ b until c ⇒ d", "a ⇔ (b until (c ⇒ d))"],
  ])("%s is deprecated", (text, read) => {
    expect(reading(` ${text}`)).toContain(`${message} | read as ${read}`);
  });

  it("a combination that was never accepted is an error", () => {
    const [diagnostic, ...others] = syntaxErrorsOf("model M\nassume a ⇝ b until c");
    expect(others).toEqual([]);
    expect(diagnostic).toContain(message);
    expect(diagnostic).toContain("write `(a ⇝ b) until c` or `a ⇝ (b until c)`");
  });
});

it("a list that is invalid under both the current and the legacy rules is an error", () => {
  expect(reading(" ¬∧ a\n   ∧ b")).toMatch(/^3:4 misleading-layout: this `∧` is in column 4/);
});

it("a deprecated expression does not affect how the next one is parsed", () => {
  const file = parseCleanly("model M\ninvariant I:\n  ∧ a ⇒ b\n  ∧ c\nassume a ⇒ b ⇔ c");
  expect(file.deprecations).toHaveLength(1);
  expect(meaning(formulaIn(file))).toEqual(meaning(formulaOf("model M\ninvariant I: (a ⇒ b) ∧ c")));
});

listLayoutTests(standardSample);
