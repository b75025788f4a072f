/** Tests what a model error tells the search about the bound to raise. */
import { expect, it } from "vitest";
import { OutOfBounds } from "../../../../src/traces/logs/model/out-of-bounds.ts";
import { machineOf } from "../../checker/interpreter/spec.ts";

it.each([
  ["x += 7", [12, "high", 9]],
  ["x -= 7", [2, "low", 1]],
  ["log := log + [True]", [undefined, "high", 2]],
  ["require table[x]", [5, "high", 2]],
  ["require table[ // -1 is not a key\n x]", [5, "high", 2]],
])("finds the value, the end and the limit in %j", (body, expected) => {
  const machine = machineOf(`model M
    state x: 1..9 = 5
    state log: Seq<Bool, 2> = [True, True]
    state table: Map<0..2, Bool> = { i: True for i in 0..2 }
    action a { ${body} }`);
  const { failures } = machine.expand(machine.initialStates().states[0]!);
  const { needed, end, limit } = new OutOfBounds(failures[0]!.failure);
  expect([needed, end, limit]).toEqual(expected);
});
