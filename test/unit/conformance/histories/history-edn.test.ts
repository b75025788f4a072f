/**
 * Tests the EDN reader on every form that Clojure prints, on malformed forms and at its limits, and fuzzes the EDN and
 * text readers with fixed seeds.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EdnError, EdnReader } from "../../../../src/conformance/histories/edn.ts";
import { type Datum, readHistory } from "../../../../src/conformance/histories/index.ts";
import { InputError, inputLimits, readLines } from "../../../../src/conformance/input/index.ts";
import { isFull } from "../../../sample.ts";

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const read = (text: string): Datum => new EdnReader(readLines(() => [bytes(text)])).read();
const fuzzing = { numRuns: isFull ? 20_000 : 600 };

describe("EDN", () => {
  it.each<[string, Datum]>([
    ["[nil true false -3 +3 4.5 1e3 7N 2.50M 2M 1.]", [null, true, false, -3, 3, 4.5, 1000, 7, 2.5, 2, 1]],
    ["[0x1F -0Xff 017 2r101 36rZ 0x10N -0]", [31, -255, 15, 5, 35, 16, 0]],
    ["[9007199254740991 9007199254740993 9007199254740993N]", [9007199254740991, 9007199254740993n, 9007199254740993n]],
    ["[0x20000000000001 9007199254740993.0M 1e21]", [9007199254740993n, 9007199254740993n, 10n ** 21n]],
    ["[1/2 2/4 -6/3 0/5]", ["1/2", "1/2", -2, 0]],
    ["[0.10000000000000000001M 0.1M]", ["10000000000000000001E-20M", 0.1]],
    ["[##Inf ##-Inf ##NaN]", [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, Number.NaN]],
    ['"a \\"b\\" \\n \\u00e9 \\\\ \\b\\f\\101"', 'a "b" \n é \\ \b\fA'],
    ['"two\r\nlines; web-1 | x"', "two\nlines; web-1 | x"],
    ["[\\c \\newline \\u \\u00e9 \\o101 \\( \\\\ \\, \\formfeed]", ["c", "\n", "u", "é", "A", "(", "\\", ",", "\f"]],
    ['{:a 1, "b" [x :y/z], 3 nil, [1 2] -}', { a: 1, b: ["x", ":y/z"], 3: null, "[1,2]": "-" }],
    ['{1 :number, "1" :string}', { 1: ":number", "1'": ":string" }],
    ["{:__proto__ 1}", JSON.parse('{"__proto__":1}')],
    ["#{3 1 2}", [1, 2, 3]],
    ['[#inst "1985-04-12" #uuid "AB-cd" #my/tag [1]]', ["1985-04-12", "ab-cd", [1]]],
    ["#jepsen.history.Op{:index 0}", { index: 0 }],
    ['#object[java.lang.Object 0x4a3e "java.lang.Object@4a3e"]', ["java.lang.Object", 0x4a3e, "java.lang.Object@4a3e"]],
    [
      '#error {\n :cause "x"\n :trace [[a.b$fn__1 invoke "b.clj" -2]]}',
      { cause: "x", trace: [["a.b$fn__1", "invoke", "b.clj", -2]] },
    ],
    ["#:node{:id 1, :_/plain 2, :other/x 3}", { "node/id": 1, plain: 2, "other/x": 3 }],
    ["[^{:line 3} [1] ^:private x #^String y]", [[1], "x", "y"]],
    ['#"\\d+\\"\\s"', '\\d+\\"\\s'],
    ["[#'clojure.core/inc 'x @y #<Foo <bar> \"baz>]", ["#'clojure.core/inc", "x", "y", '#<Foo <bar> "baz>']],
    ["#_ ignored (1 #_[2 3] #_ #_ a b 4 ; ) comment\n #_5)", [1, 4]],
  ])("reads %s", (text, value) => expect(read(text)).toEqual(value));

  it.each(
    [
      ")",
      "[1",
      "[1}",
      '"open',
      "{:a}",
      "{:a 1 :a 2}",
      "",
      "#",
      "#_",
      "#_1",
      "##Foo",
      "#:a [1]",
      "#<open",
      "12abc",
      "08",
    ].concat(["1/0", "2r12", "1e99999", '"\\q"', "\\word", "[1 2 ...]", "^:a"]),
  )("refuses %s", (text) => expect(() => read(text)).toThrow(EdnError));

  it("limits the nesting and the length of a form", () => {
    const { depth, recordLength } = inputLimits;
    expect(read(`${"[".repeat(depth)}1${"]".repeat(depth)}`)).toHaveLength(1);
    for (const opening of ["[", "{:a ", "#{", "#_", "^", "'", "#t "])
      expect(() => read(opening.repeat(100_000)), opening).toThrow(InputError);
    const line = { number: 1, text: "x".repeat(recordLength / 8), terminated: true };
    const endless = function* () {
      yield { ...line, text: '"' };
      for (;;) yield line;
    };
    expect(() => new EdnReader(endless()).read()).toThrow(/longer than the limit/);
    const long = { ...line, text: `[\\] "]" ${"1 ".repeat(recordLength / 2)}]` };
    expect(() => new EdnReader([long]).read()).toThrow(/longer than the limit/);
  });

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
  const pieces = [...'[]{}()"\\#^;: \t\n\0', "#_", "##", "#:", "nil", "0x", ":ok", "\ufffd", "1e", whole.slice(0, 45)];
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

  it("is rejected when truncated anywhere inside a line", () => {
    for (let length = 1; length < whole.length - 1; length++) {
      const text = whole.slice(0, length);
      if (/\n$|nemesis\t:info\t.*$|nemesis\t:info$/.test(text) && !whole.startsWith("[")) continue;
      const { diagnostics, history } = readHistory("h", bytes(text), {});
      expect(diagnostics.length > 0 || history.events === 0, text).toBe(true);
    }
  });
});
