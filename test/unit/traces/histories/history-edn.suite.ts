/** Tests the EDN reader on random input. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EdnReader } from "../../../../src/traces/histories/edn.ts";
import { type Datum, readHistory } from "../../../../src/traces/histories/index.ts";
import { readLines } from "../../../../src/traces/input/index.ts";
import type { Sample } from "../../../sample.ts";

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
export const read = (text: string): Datum => new EdnReader(readLines(() => [bytes(text)])).read();

export function ednTests(sample: Sample): void {
  const fuzzing = { numRuns: sample.isExtended ? 20_000 : 600, seed: sample.seed(1) };

  describe("EDN", () => {
    it("round-trips any value, with any whitespace", () => {
      const space = fc.constantFrom(" ", ", ", "\n", "\r\n", " ; ] comment\n", " #_[1 {2 3}] ");
      const integer = fc.bigInt().chain((value) => {
        const digits = (radix: number) => (value < 0n ? -value : value).toString(radix);
        const sign = value < 0n ? "-" : "";
        const texts = [
          `${value}`,
          `${value}N`,
          `${sign}0x${digits(16)}`,
          `${sign}0${digits(8)}`,
          `${sign}7r${digits(7)}`,
          `${3n * value}/3`,
        ];
        return fc
          .constantFrom(...texts)
          .map((text) => ({ text, value: Number.isSafeInteger(Number(value)) ? Number(value) : value }));
      });
      const { form } = fc.letrec<{ form: { text: string; value: Datum } }>((tie) => ({
        form: fc.oneof(
          { maxDepth: 3 },
          integer,
          fc.string({ unit: "grapheme" }).map((value) => ({ text: JSON.stringify(value), value })),
          fc.tuple(fc.array(tie("form"), { maxLength: 4 }), space).map(([items, gap]) => ({
            text: `[${items.map(({ text }) => text + gap).join("")}]`,
            value: items.map(({ value }) => value),
          })),
          fc
            .tuple(tie("form"), space)
            .map(([{ text, value }, gap]) => ({ text: `#a.B{:k${gap}${text}}`, value: { k: value } })),
        ),
      }));
      fc.assert(
        fc.property(form, ({ text, value }) => void expect(read(text)).toEqual(value)),
        fuzzing,
      );
    });
  });

  describe.each([
    [
      "EDN",
      '[{:process 0, :type :invoke, :f :write, :value 12}\n {:process :nemesis, :type :info, :f :start, :value #{"n1" 1/2}}\n {:process 0, :type :ok, :f :write, :value 12}]\n',
    ],
    [
      "Jepsen's text",
      'INFO  jepsen.util - 0\t:invoke\t:write\t12\nINFO  jepsen.util - :nemesis\t:info\t:start\t#{"n1"}\nINFO  jepsen.util - 0\t:ok\t:write\t12\n',
    ],
  ])("a damaged history in %s", (_, whole) => {
    const pieces = [
      ...'[]{}()"\\#^;: \t\n\0',
      "#_",
      "##",
      "#:",
      "nil",
      "0x",
      ":ok",
      "\ufffd",
      "1e",
      whole.slice(0, 45),
    ];
    const edits = fc.array(fc.tuple(fc.nat(whole.length), fc.nat(6), fc.constantFrom("", ...pieces)), {
      minLength: 1,
      maxLength: 4,
    });

    it("never throws, and without an error every line is accounted for", () => {
      fc.assert(
        fc.property(edits, (changes) => {
          const text = changes.reduce(
            (text, [at, cut, piece]) => text.slice(0, at) + piece + text.slice(at + cut),
            whole,
          );
          const { diagnostics, input, cutAt } = readHistory("h", bytes(text), {});
          expect(cutAt === undefined).toBe(diagnostics.length === 0);
          for (const { span } of diagnostics) expect(span?.end ?? 0).toBeLessThanOrEqual(span?.source.text.length ?? 0);
          if (diagnostics.length > 0) return;
          expect((input?.used ?? 0) + (input?.skipped ?? 0)).toBe([...readLines(() => [bytes(text)])].length);
        }),
        fuzzing,
      );
    });
  });
}
