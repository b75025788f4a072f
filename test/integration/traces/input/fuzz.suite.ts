/** Fuzzes the input layer with a fixed seed: records round-trip, and no damage makes a record disappear unreported. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { InputError, parseJson, readLines, showJson } from "../../../../src/traces/input/index.ts";
import type { Sample } from "../../../sample.ts";
import { encodings, read, sourceOf } from "../../../unit/traces/input/read.ts";

const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(fc.constant(null), fc.boolean(), fc.integer(), fc.bigInt({ min: -(2n ** 80n), max: 2n ** 80n })),
    fc.string({ unit: fc.constantFrom(...'ab:,"\\{}[] \n|é😀'), maxLength: 8 }),
    fc.array(tie("value"), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom("a", "b", '":', "__proto__"), tie("value"), { maxKeys: 3 }),
  ),
}));
const records = fc
  .array(value, { minLength: 1, maxLength: 5 })
  .map((values) => values.map((data, op) => showJson({ op, data })));

/** Inserts line breaks after brackets and commas outside strings. */
const indent = (text: string): string =>
  text.replace(/"(?:[^"\\]|\\.)*"|[{[,]/g, (token) => (token.length === 1 ? `${token}\n  ` : token));
const layout = fc.constantFrom<(texts: readonly string[]) => string>(
  (texts) => `${texts.join("\n")}\n`,
  (texts) => texts.join(""),
  (texts) => `[${texts.join(",")}]`,
  (texts) => indent(`[${texts.join(",")}]`),
  (texts) => texts.map(indent).join("\n\n"),
  (texts) => texts.map((text) => `starting\n{"level":30}\napp-1  | ${text}\n`).join(""),
);

const lineCount = (bytes: Uint8Array): number => [...readLines(sourceOf(bytes))].length;

export function inputReaderTests(sample: Sample): void {
  const runs = { seed: sample.seed(25), numRuns: sample.isExtended ? 8_000 : 400 };

  it("round-trips any records in any layout, encoding and chunk size", () => {
    const encoding = fc.constantFrom(...Object.values(encodings));
    const lineEnd = fc.constantFrom("\n", "\r\n", "\r");
    fc.assert(
      fc.property(
        records,
        layout,
        encoding,
        lineEnd,
        fc.integer({ min: 1, max: 300 }),
        (texts, lay, encode, end, size) => {
          const text = lay(texts);
          const { values, problems, summary } = read(encode(text.replaceAll("\n", end)), size);
          expect([values.map(showJson), problems]).toEqual([texts, []]);
          expect(summary.used + summary.skipped).toBe(text.replace(/\n$/, "").split("\n").length);
        },
      ),
      runs,
    );
  });

  it("accounts for every line of a damaged file, and loses no record without reporting it", () => {
    const inserted = fc.constantFrom("", "\n", "{", "}", "[", "]", '"', ",", "x", "\0", "\xff");
    const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3), inserted), { minLength: 1, maxLength: 3 });
    fc.assert(
      fc.property(records, layout, edits, (texts, lay, changes) => {
        let text = Buffer.from(lay(texts)).toString("latin1");
        for (const [position, removed, added] of changes) {
          const at = position % (text.length + 1);
          text = text.slice(0, at) + added + text.slice(at + removed);
        }
        const bytes = Buffer.from(text, "latin1");
        const { values, problems, summary } = read(bytes);
        expect([summary.lines, summary.used + summary.skipped + summary.damaged]).toEqual(
          Array(2).fill(lineCount(bytes)),
        );
        expect(summary.damaged > 0).toBe(problems.length > 0);
        // An edit may also move a record into another, which is still JSON.
        const found = values.map(showJson).join().split('"op":').length;
        if (problems.length === 0 && summary.reasons.every(({ reason }) => reason !== "unrelated JSON"))
          expect(found).toBeGreaterThanOrEqual(text.split('"op":').length);
      }),
      runs,
    );
  });

  it("splits a whole block into the same lines as one byte at a time", () => {
    const time = "2026-03-01T08:00:00Z";
    const pieces = ["a", "\n", "\n", "\r", "\0", "\xc3", "\xa9", "\xef\xbb\xbf", "\xef\xbf\xbd"];
    const piece = fc.constantFrom(...pieces, `\n${time} stdout P `, `\n${time} stdout F `, `\n${time} stderr P `);
    fc.assert(
      fc.property(fc.array(piece), (parts) => {
        const bytes = Buffer.from(parts.join(""), "latin1");
        expect([...readLines(sourceOf(bytes))]).toEqual([...readLines(sourceOf(bytes, 1))]);
      }),
      runs,
    );
  });

  it("throws only input errors on random bytes", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 600, size: "max" }), (bytes) => {
        try {
          expect(read(bytes, 100).summary.lines).toBe(lineCount(bytes));
        } catch (error) {
          if (!(error instanceof InputError)) throw error;
        }
      }),
      runs,
    );
  });

  it("agrees with JSON.parse wherever JSON.parse is lossless", () => {
    const small = fc.json({ maxDepth: 3 }).filter((text) => !/\d{16}|e\+/.test(text));
    fc.assert(
      fc.property(small, (text) => {
        // The string makes the counts of keys differ, which forces the exact parser.
        const forced = `[${text}," :"]`;
        expect(showJson(parseJson(forced))).toBe(JSON.stringify({ value: JSON.parse(forced) }));
      }),
      runs,
    );
  });
}
