/** Writes properties that only a few orders of a model's steps violate, by looking at all its states first. */
import { createMachine, type State } from "../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../src/language/ir/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { reachableStates } from "../reachable-states.ts";
import type { Dice } from "../soundness/dice.ts";

const maxStates = 400;

/** Returns declarations, each of which is to be added to the model on its own. */
export function targetsOf(model: Model, dice: Dice): readonly string[] {
  const states: State[] = [];
  const deadlocks: State[] = [];
  for (const { state, expansion } of reachableStates(createMachine(model))) {
    if (states.push(state) > maxStates) throw new NothingCompared("the model is too large");
    if (expansion?.failures.length) return [];
    if (expansion?.deadlocked) deadlocks.push(state);
  }
  const fields = model.variables.filter(({ name }) => ["pc", "v", "w", "flag", "g", "total", "ticks"].includes(name));
  /** Describes the rarest combination of values of some fields. */
  const rarest = (among: Iterable<State>, count: number) => {
    const chosen = Array.from({ length: count }, () => dice.one(fields)).map((field) => ({
      field,
      owner: field.process && dice.one(field.process.members),
      operator: dice.one(["=", "=", "≤", "≥"]),
    }));
    const counts = new Map<string, number>();
    for (const state of among) {
      const tests = chosen.map(({ field, owner, operator }) => {
        const value = state.get(field, owner);
        const test = (name: string) =>
          typeof value === "boolean" ? `${value ? "" : "¬"}${name}` : `${name} ${operator} ${value}`;
        if (!field.process) return test(field.name);
        return field.process.ordered || field.process.members.length === 1
          ? test(`${owner}.${field.name}`)
          : `(∃ p ∈ B: ${test(`p.${field.name}`)})`;
      });
      const text = `(${tests.join(" ∧ ")})`;
      counts.set(text, (counts.get(text) ?? 0) + 1);
    }
    return [...counts].sort((a, b) => a[1] - b[1])[0]![0];
  };
  const rare = (count = dice.between(2, 4)) => rarest(states, count);
  const [{ discipline, handshake } = { discipline: "set", handshake: true }] = model.networks;
  const query = handshake ? "True" : `${discipline === "set" ? "sent" : "inFlight"}(M${dice.one(["", " to a"])})`;
  return [
    `invariant Safe: ¬${rare()}`,
    dice.one([
      `invariant Safe: ${rare(1)} → ${rare(2)}`,
      `invariant Safe: ∀ q ∈ B: q.pc = ${dice.between(0, 1)} → ¬${rare(2)}`,
      `invariant Safe: ${rare(2)} → ${dice.one(["", "¬"])}${query}`,
      `invariant Antecedent: ${rare()} → g ≥ 0`,
    ]),
    dice.one([
      `reachable Rare: ${rare()} ∨ ${rare(5)}\nreachable Other: ${rare()}`,
      `step invariant Safe: a.pc ≠ old(a.pc) → ¬${rare(2)}`,
      `step invariant Safe: ∀ q ∈ B: q.v ≥ old(q.v) ∨ ¬${rare(1)}`,
      `step invariant Antecedent: old(${rare()}) → g ≥ 0`,
      `step invariant Safe: ¬${rare(2)} ∨ a.v ≠ old(a.v)`,
      `reachable Moves: a.pc ≠ old(a.pc) ∧ ${rare(3)}\nreachable Writes: g ≠ old(g) ∧ old(${rare(3)})`,
      "refines Dial with { shown = (a.v + g) mod 3 }\nmodel Dial\nstate shown: 0..2 in 0..1\naction turn(next in 0..2) when next ≠ shown - 2 { shown := next }",
    ]),
    ...(deadlocks.length > 0 ? [`terminal when ¬${rarest(deadlocks, 4)}`] : []),
  ];
}
