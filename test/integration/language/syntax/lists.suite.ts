/** Tests bulleted lists on random formulas and layouts. */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { type File, format, parse, print } from "../../../../src/language/syntax/index.ts";
import type { Expression } from "../../../../src/language/syntax/tree.ts";
import type { Sample } from "../../../sample.ts";
import { parseCleanly, source, withoutSpans } from "../../../unit/language/syntax/compare.ts";
import { formula, layOut, seeded } from "./layouts.ts";

export const formulaIn = (file: File | undefined): Expression | undefined => {
  const [property] = file?.units[0]?.declarations ?? [];
  return property?.kind === "property" ? property.formula : undefined;
};
export const formulaOf = (text: string) => formulaIn(parse(source(text)).value);

/**
 * Normalizes a formula by dropping parentheses, operator spellings and the difference between `a ∧ b` and a bulleted
 * list.
 */
export function meaning(node: unknown): unknown {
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

export function listLayoutTests(sample: Sample): void {
  const count = sample.isExtended ? 6_000 : 150;

  describe("random formulas with lists", () => {
    it(`parse according to their layout, before and after formatting (${count} formulas)`, () => {
      for (const seed of sample.seeds(count)) {
        const dice = seeded(seed);
        const meant = formula(dice);
        const text = layOut(dice, meant);
        const tree = parseCleanly(text);
        expectSame(withoutSpans(formulaIn(tree)), withoutSpans(meant), seed, text);
        for (const spelling of [undefined, "ascii", "unicode"] as const) {
          const printed = print(tree, { spelling });
          const again = parseCleanly(printed);
          expectSame(meaning(formulaIn(again)), meaning(meant), seed, printed);
          expectSame(format(again, { spelling }).value, printed, seed, text);
          const narrow = print(tree, { spelling, width: 30 });
          expectSame(parseCleanly(narrow).warnings, undefined, seed, narrow);
        }
      }
    });

    it("keep their meaning when they are reindented as a whole", () => {
      for (const seed of sample.seeds(count)) {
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
      for (const seed of sample.seeds(count)) {
        const dice = seeded(seed);
        const meant = formula(dice);
        const isPrinted = !dice.chance(50);
        const laidOut = layOut(dice, meant);
        const tree = parse(source(laidOut));
        // A few random layouts already have a diagnostic. Skip those.
        if (tree.diagnostics.length > 0 || !tree.value) {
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
        const { diagnostics } = parse(source(lines.join("\n")));
        seen[diagnostics.length > 0 ? "refused" : "same"]++;
        if (diagnostics.length === 0) {
          expectSame(meaning(formulaOf(lines.join("\n"))), meaning(meant), seed, lines.join("\n"));
        }
      }
      expect(seen.same).toBeGreaterThan(0);
      expect(seen.refused).toBeGreaterThan(count / 10);
      expect(seen.unread).toBeLessThanOrEqual(count / 100);
    });
  });
}
