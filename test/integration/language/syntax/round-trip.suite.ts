/** Tests that random syntax trees survive printing and parsing. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { format, parse, print } from "../../../../src/language/syntax/index.ts";
import type { Sample } from "../../../sample.ts";
import {
  commentsOf,
  examples,
  parseCleanly,
  runs,
  source,
  withoutSpans,
} from "../../../unit/language/syntax/compare.ts";
import { file } from "./arbitrary-files.ts";

export function roundTripTests(sample: Sample): void {
  describe("random trees", () => {
    it("parse back to the same tree, and are formatted idempotently", () => {
      fc.assert(
        fc.property(file, fc.constantFrom(undefined, "ascii" as const, "unicode" as const), (tree, spelling) => {
          const printed = print(tree);
          const { value, diagnostics } = parse(source(printed));
          expect(diagnostics, printed).toEqual([]);
          expect(withoutSpans(value), printed).toEqual(withoutSpans(tree));
          if (value) expect(print(value), printed).toBe(printed);
          if (value) expect(format(value, { spelling }).diagnostics, printed).toEqual([]);
          // Few random expressions are long enough to break at the usual width.
          const narrow = print(tree, { width: 20 });
          expect(withoutSpans(parseCleanly(narrow)), narrow).toEqual(withoutSpans(tree));
          const respelt = print(tree, { spelling });
          const again = parse(source(respelt));
          expect(again.diagnostics, respelt).toEqual([]);
          if (again.value) expect(print(again.value), respelt).toBe(respelt);
        }),
        runs(sample, 100),
      );
    });
  });

  describe("comments anywhere", { tags: "slow" }, () => {
    /** The offsets of all whitespace runs in `text`. */
    const gaps = (text: string) => [...text.matchAll(/\s+/g)].map(({ index }) => index);

    it("are preserved, and do not move when formatted again", () => {
      const places = fc.array(fc.tuple(fc.nat(), fc.constantFrom(" // note", "\n// own line\n", "\n\n// apart\n\n")), {
        minLength: 1,
        maxLength: 4,
      });
      fc.assert(
        fc.property(fc.constantFrom(...examples), places, ({ text }, inserted) => {
          const bare = print({ ...parseCleanly(text), comments: [] });
          const strings = [...bare.matchAll(/"[^"]*"|\/\/\/.*/g)].map(({ index, 0: match }) => [
            index,
            index + match.length,
          ]);
          const free = gaps(bare).filter(
            (at) => !strings.some(([start, end]) => at >= (start ?? 0) && at < (end ?? 0)),
          );
          let commented = bare;
          for (const [choice, comment] of [...inserted].sort(([a], [b]) => (b % free.length) - (a % free.length))) {
            const at = free[choice % free.length] ?? 0;
            // Keep the text after the comment in its column, because misleading indentation is an error.
            const column = at - commented.lastIndexOf("\n", at - 1) - 1;
            commented = `${commented.slice(0, at)}${comment}\n${" ".repeat(column)}${commented.slice(at)}`;
          }
          const { value, diagnostics } = parse(source(commented));
          fc.pre(!value?.warnings);
          fc.pre(!diagnostics.some(({ rule }) => rule === "misleading-layout"));
          const tree = parseCleanly(commented);
          const printed = print(tree);
          const again = parseCleanly(printed);
          expect(withoutSpans(again), commented).toEqual(withoutSpans(tree));
          expect(commentsOf(again).sort(), commented).toEqual(commentsOf(tree).sort());
          expect(print(again), commented).toBe(printed);
        }),
        runs(sample, 60),
      );
    });
  });
}
