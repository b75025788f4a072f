/**
 * Tests that bulleted `∧` and `∨` lists group by column. A formula means what its layout shows, also after formatting
 * or reindenting. Moving one line by a column or two either keeps the meaning or causes an error or a deprecation
 * warning.
 */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { positionAt } from "../../../../src/base/source/index.ts";
import { type File, parse, print } from "../../../../src/language/syntax/index.ts";
import type { Expression } from "../../../../src/language/syntax/tree.ts";
import { isFull } from "../../../sample.ts";
import { parseCleanly, source, syntaxErrorsOf, withoutSpans } from "./compare.ts";
import { formula, layOut, seeded } from "./layouts.ts";

const count = isFull ? 6_000 : 150;

const formulaIn = (file: File | undefined): Expression | undefined => {
  const [property] = file?.units[0]?.declarations ?? [];
  return property?.kind === "property" ? property.formula : undefined;
};
const formulaOf = (text: string) => formulaIn(parse(source(text)).value);

/**
 * Normalizes a formula by dropping parentheses, operator spellings and the difference between `a ∧ b` and a bulleted
 * list.
 */
function meaning(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(meaning);
  if (typeof node !== "object" || node === null) return node;
  const e = node as Expression;
  if (e.kind === "paren") return meaning(e.inner);
  if (e.kind === "junction") {
    const items = e.items.map(meaning).flatMap((item) => {
      const inner = item as { operator?: string; items?: unknown[] };
      return inner.operator === e.operator && inner.items ? inner.items : [item];
    });
    return items.length === 1 ? items[0] : { operator: e.operator, items };
  }
  const parts = Object.entries(node).filter(([key]) => key !== "span" && key !== "symbol");
  return Object.fromEntries(parts.map(([key, value]) => [key, meaning(value)]));
}

/** Asserts deep equality. Calls `expect` only on a mismatch, because it is slower than all the parsing. */
function expectSame(found: unknown, meant: unknown, seed: number, text: string): void {
  if (!isDeepStrictEqual(found, meant)) expect(found, `${seed}: ${text}`).toEqual(meant);
}

describe("random formulas with lists", () => {
  it(`parse according to their layout, before and after formatting (${count} formulas)`, () => {
    for (let seed = 0; seed < count; seed++) {
      const dice = seeded(seed);
      const meant = formula(dice);
      const text = layOut(dice, meant);
      const tree = parseCleanly(text);
      expectSame(withoutSpans(formulaIn(tree)), withoutSpans(meant), seed, text);
      for (const spelling of [undefined, "ascii", "unicode"] as const) {
        const printed = print(tree, { spelling });
        const again = parseCleanly(printed);
        expectSame(meaning(formulaIn(again)), meaning(meant), seed, printed);
        expectSame(print(again, { spelling }), printed, seed, text);
      }
    }
  });

  it("keep their meaning when they are reindented as a whole", () => {
    for (let seed = 0; seed < count; seed++) {
      const dice = seeded(seed);
      const meant = formula(dice);
      const by = dice.one(["  ", "       ", "\t", "\t\t"]);
      const [head, behind, text] = layOut(dice, meant).split(/(?<=I:)(\n|)/, 3);
      // A first line that follows `:` keeps its column.
      const start = behind === "" ? " ".repeat("invariant I:".length) : "";
      const moved = `${head}\n${by}${start}${text?.replaceAll("\n", `\n${by}`)}`;
      expectSame(withoutSpans(formulaOf(moved)), withoutSpans(meant), seed, moved);
    }
  });

  it("keep their meaning or get a diagnostic when one line moves by one or two columns", () => {
    const seen = { same: 0, refused: 0, unread: 0 };
    for (let seed = 0; seed < count; seed++) {
      const dice = seeded(seed);
      const meant = formula(dice);
      const isPrinted = !dice.chance(50);
      const laidOut = layOut(dice, meant);
      const tree = parse(source(laidOut));
      // A few random layouts already have a diagnostic. Skip those.
      if (tree.diagnostics.length > 0 || !tree.value || tree.value.deprecations) {
        seen.unread++;
        continue;
      }
      const text = isPrinted ? print(tree.value) : laidOut;
      const lines = text.split("\n");
      const movable = lines.flatMap((line, index) => (index > 1 && /^ *[^/ ]/.test(line) ? [index] : []));
      if (movable.length === 0) continue;
      const at = dice.one(movable);
      const line = lines[at] ?? "";
      const by = dice.one([-2, -1, 1, 2]);
      lines[at] = by > 0 ? " ".repeat(by) + line : line.replace(/^ {1,2}/, (space) => space.slice(-by));
      const moved = parse(source(lines.join("\n")));
      const diagnostics = [...moved.diagnostics, ...(moved.value?.deprecations ?? [])];
      seen[diagnostics.length > 0 ? "refused" : "same"]++;
      if (diagnostics.length === 0) {
        expectSame(meaning(formulaOf(lines.join("\n"))), meaning(meant), seed, lines.join("\n"));
      }
    }
    expect(seen.refused).toBeGreaterThan(count / 10);
    expect(seen.unread).toBeLessThanOrEqual(count / 100);
  });
});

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
