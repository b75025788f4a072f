/** Tests the EDN reader at its limits, with input of many megabytes. */
import { describe, expect, it } from "vitest";
import { EdnReader } from "../../../../src/traces/histories/edn.ts";
import { InputError, inputLimits } from "../../../../src/traces/input/index.ts";
import { read } from "../../../unit/traces/histories/history-edn.suite.ts";

describe("EDN", () => {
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
});
