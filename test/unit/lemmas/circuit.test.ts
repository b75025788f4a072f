/** Evaluates small circuits for all values of their inputs. */
import { expect, it } from "vitest";
import { Circuit, off, on } from "../../../src/lemmas/bounded/circuit.ts";
import { randomSource, unlimited } from "./subject.ts";

/** Each set of inputs, as their nodes. */
const assignmentsOf = ({ nodes }: Circuit): number[][] =>
  nodes.reduce<number[][]>(
    (sets, parts, node) => (parts || node === 0 ? sets : sets.flatMap((set) => [set, [...set, node]])),
    [[]],
  );

it("`atLeast` counts wires, which may be constant, negated or repeated", () => {
  const { below, pick } = randomSource();
  const circuit = new Circuit(unlimited());
  const pool = [off, on, ...[1n, 1n, 2n, 2n].map((group) => circuit.input(group))];
  const assignments = assignmentsOf(circuit);
  for (let round = 0; round < 300; round++) {
    const wires = Array.from({ length: below(7) }, () => pick(pool) ^ below(2));
    const need = below(wires.length + 2);
    const result = circuit.atLeast(need, wires);
    const evaluators = assignments.map((inputs) => circuit.evaluator(inputs));
    expect(evaluators.map((isOn) => isOn(result))).toEqual(evaluators.map((isOn) => wires.filter(isOn).length >= need));
  }
});

it.each([1, 2, 5])("`oneOf` turns on exactly one of %i wires, and can choose each", (count) => {
  const circuit = new Circuit(unlimited());
  const wires = circuit.oneOf(count, 1n);
  const chosen = assignmentsOf(circuit).map((inputs) => wires.filter(circuit.evaluator(inputs)));
  expect(chosen.filter((some) => some.length !== 1)).toEqual([]);
  expect([chosen[0], new Set(chosen.flat()).size]).toEqual([[wires[0]], count]);
});

it("`fewerInputs` keeps the goal on, and keeps only necessary inputs if no gate negates one", () => {
  const { below, pick } = randomSource();
  for (let round = 0; round < 300; round++) {
    const circuit = new Circuit(unlimited());
    const isMonotone = round % 2 === 0;
    const wires = Array.from({ length: 8 }, () => circuit.input(1n << BigInt(below(3))));
    const inputs = wires.filter(() => below(4) > 0).map((wire) => wire >> 1);
    for (let left = 8; left > 0; left--) {
      const parts = [0, 1, 2].map(() => pick(wires) ^ (isMonotone ? 0 : below(2)));
      wires.push(circuit.atLeast(1 + below(3), parts));
    }
    const goal = wires.slice(-4).filter(circuit.evaluator(inputs));
    const isReached = (some: readonly number[]) => goal.every(circuit.evaluator(some));
    const kept = circuit.fewerInputs(inputs, goal);
    expect([isReached(kept), kept.filter((node) => !inputs.includes(node))]).toEqual([true, []]);
    if (isMonotone) expect(kept.filter((_, at) => isReached(kept.toSpliced(at, 1)))).toEqual([]);
  }
});
