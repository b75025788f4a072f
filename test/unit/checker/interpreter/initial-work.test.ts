/** Tests that the work to compute initial states is linear in their number, not quadratic. */
import { hash, Set as ImmutableSet } from "immutable";
import { expect, test } from "vitest";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";

/** The number of expressions evaluated to compute all initial states. */
function workFor(states: number): number {
  let work = 0;
  const model = modelIn(`
model Many
state x: 0..${states} in { i for i in 1..${states} where i > 0 }
terminal when True
`);
  const machine = createMachine(model, {
    evaluated: () => {
      work += 1;
    },
    executed: () => {},
  });
  expect(machine.initialStates().states).toHaveLength(states);
  return work;
}

test("a set of initial values is computed once", () => {
  expect(workFor(400)).toBeLessThan(2.1 * workFor(200));
});

test("distinct sets and maps have distinct hashes", () => {
  const subsets = Array.from({ length: 4096 }, (_none, bits) =>
    ImmutableSet(Array.from({ length: 12 }, (_item, at) => at).filter((at) => (bits & (1 << at)) !== 0)),
  );
  const maps = subsets.map((set) =>
    ImmutableSet(subsets.slice(0, 12))
      .toMap()
      .map((_set, key) => set.has(key.size)),
  );
  expect(new Set(subsets.map(hash)).size).toBeGreaterThan(4090);
  expect(new Set(maps.map(hash)).size).toBeGreaterThan(1);
});
