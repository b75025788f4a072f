/** Tests that a read in a model is called stale only if operations overwrite what it returns. */
import { expect, it } from "vitest";
import { explainFinding } from "../../../../src/checker/counterexample/index.ts";
import { machineOf, walk } from "./fixtures.ts";

it.each([
  ["m[1] := v", "m[1]", true],
  ["if m[1] < v { m[1] := v }", "m[1]", true],
  ["m[1] += v", "m[1]", false],
  ["let sum = m[1] + v; m[1] := sum", "m[1]", false],
  ["m[v] := v", "m[1] + m[2]", false],
])("`%s`, read as `%s`", (update, result, isStale) => {
  const machine = machineOf(`model M
object Table {
  state m: Map<1..2, 0..3> = { k: 0 for k in 1..2 }
  op read(): 0..6 { return ${result} }
  op update(v: 1..2) { ${update} }
}
history ops: Table by Client
process Client as c {
  action update(v in 1..2) { invoke ops.update(v); respond ops }
  action read { invoke ops.read(); respond ops with 1 }
}
invariant Atomic: linearizable(ops)`);
  const trace = walk(machine, "c.update(1)", "c.update(2)", "c.read");
  const { unexplained } = explainFinding({ kind: "violated", property: machine.model.properties[0]!, trace }, machine);
  expect(unexplained!.stale !== undefined).toBe(isStale);
});
