/**
 * Tests the EDN reader on every form that Clojure prints, on malformed forms and at its limits, and fuzzes the EDN and
 * text readers with fixed seeds.
 */
import { describe, expect, it } from "vitest";
import { EdnError } from "../../../../src/traces/histories/edn.ts";
import { type Datum, readHistory } from "../../../../src/traces/histories/index.ts";
import { standardSample } from "../../../sample.ts";
import { bytes, ednTests, read } from "./history-edn.suite.ts";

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
  it("is rejected when truncated anywhere inside a line", () => {
    for (let length = 1; length < whole.length - 1; length++) {
      const text = whole.slice(0, length);
      if (/\n$|nemesis\t:info\t.*$|nemesis\t:info$/.test(text) && !whole.startsWith("[")) continue;
      const { diagnostics, history } = readHistory("h", bytes(text), {});
      expect(diagnostics.length > 0 || history.events === 0, text).toBe(true);
    }
  });
});

ednTests(standardSample);
