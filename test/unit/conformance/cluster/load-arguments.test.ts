/** Tests the options of the shell's `load`, and the operations that they produce. */
import { expect, it } from "vitest";
import { parseLoad } from "../../../../src/conformance/cluster/clients/load-arguments.ts";
import { OperationGenerator } from "../../../../src/conformance/protocol/runtime/index.ts";

it.each([
  ["5", "kv", { operations: 5, shape: {} }],
  ["5 2 size=9 keys=7", "kv", { operations: 5, clients: 2, shape: { keys: 7, size: 9 } }],
  ["10 1000000", "kv", { operations: 10, clients: 10, shape: {} }],
  ["20000 10000", "kv", { operations: 20_000, clients: 10_000, shape: {} }],
  ["20000 10001", "kv", "`load` runs at most 10000 concurrent clients, not 10001"],
  ["keys=7", "kv", undefined],
  ["5 0", "kv", undefined],
  ["5 keys=7", "register", "`load` has no option `keys` for this protocol's object"],
  ["5 keys=1 keys=2", "kv", "`keys` is given twice"],
  ["5 size=1k", "kv", "`size=1k` needs an integer from 1 to 120000"],
  ["5 size=120001", "queue", "`size=120001` needs an integer from 1 to 120000"],
] as const)("parses `load %s` for a %s", (line, object, expected) => {
  expect(parseLoad(line.split(" "), object)).toEqual(expected);
});

it("uses every key, and writes distinct values of the given size", () => {
  let [draws, written] = [0, 0];
  const random = () => (++draws * Math.SQRT2) % 1;
  const generator = new OperationGenerator("kv", random, () => ++written);
  const operations = Array.from({ length: 200 }, () => generator.next({ keys: 3, size: 10 }));
  expect(new Set(operations.map(({ key }) => key))).toEqual(new Set(["k1", "k2", "k3"]));
  const values = operations.flatMap(({ value }) => value ?? []);
  expect(new Set(values).size).toBe(written);
  for (const value of values) expect(value).toHaveLength(10);
});
