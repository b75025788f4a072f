/**
 * Evaluates quantities along random runs of the interpreter. The parameters vary independently, because a law must tell
 * them apart.
 */
import { sfc32 } from "../../base/random/index.ts";
import { createMachine, type Machine, type State } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { initialStatesOf } from "../../prover/induction/index.ts";
import { lowered } from "../clauses/index.ts";
import { forWalks, type SampleRequest } from "../samples/index.ts";
import type { Vector } from "./linear.ts";
import { type Family, quantityText } from "./quantities.ts";

/** The distinct rows of a family, by their text. A row has the value of each quantity. */
export interface Measurements {
  readonly initial: Map<string, Vector>;
  readonly reached: Map<string, Vector>;
  /** The differences that single steps make. */
  readonly changes: Map<string, Vector>;
}

export type MeasurementRequest = Omit<SampleRequest, "relations" | "count">;

const [stepCount, runLength] = [900, 40];
/** An action is preferred until it has been taken this often. */
const maxRare = 4;

export async function measure(
  families: readonly Family[],
  { job, sizes, seed, budget }: MeasurementRequest,
): Promise<readonly Measurements[]> {
  const found = families.map((): Measurements => ({ initial: new Map(), reached: new Map(), changes: new Map() }));
  const next = sfc32([seed, 0x6c617773, 0], 12);
  for (const values of sizes) {
    const instance = job.instantiate(values, true);
    if (!instance) continue;
    const machine = createMachine(forWalks(instance, []));
    const readers = families.map((family) => readerOf(family, machine));
    let before: (readonly Vector[])[] = [];
    for (const { state, isInitial } of runs(machine, stepCount / sizes.length, next)) {
      const after = readers.map((read) => read(state));
      for (const [family, { initial, reached, changes }] of found.entries())
        for (const [key, row] of after[family]!.entries()) {
          const change = before[family]?.[key]?.map((old, at) => row[at]! - old);
          reached.set(`${row}`, row);
          if (isInitial) initial.set(`${row}`, row);
          else if (change) changes.set(`${change}`, change);
          budget.spend("quantity", row.length);
        }
      before = after;
      await budget.check();
    }
  }
  return found;
}

/** Returns a function that gives one row for each value of the key, or none if a quantity has no value. */
function readerOf({ key, quantities }: Family, machine: Machine): (state: State) => readonly Vector[] {
  const tuple = `(${quantities.map(quantityText).join(", ")})`;
  const whole = lowered(machine.model, key ? `{ ${key.name}: ${tuple} for ${key.name} in ${key.sort.name} }` : tuple);
  return (state) => {
    const value = whole && machine.value(whole, state);
    if (typeof value !== "object") return [];
    const rows = "kind" in value && value.kind === "map" ? [...value.entries.values()] : [value];
    return rows.map((row) => [...(row as Iterable<number>)]);
  };
}

/** Each run has its own preferences among the actions, so that some fill a buffer and others have no fault. */
function* runs(machine: Machine, count: number, next: () => number): Generator<{ state: State; isInitial: boolean }> {
  const { actions } = machine.model;
  const { states } = initialStatesOf(machine);
  const taken = new Map<Action, number>();
  const step = (from: State, weights: readonly number[]): State | undefined => {
    const delays = actions.map((action, at) => (next() * (1 + (taken.get(action) ?? 0))) / weights[at]!);
    for (const at of [...actions.keys()].sort((a, b) => delays[a]! - delays[b]!)) {
      const { steps } = machine.expand(from, [actions[at]!]);
      if (steps.length === 0) continue;
      taken.set(actions[at]!, Math.min(maxRare, (taken.get(actions[at]!) ?? 0) + 1));
      return steps[next() % steps.length]!.target;
    }
    return undefined;
  };
  for (let left = count; left > 0 && states.length > 0; ) {
    const weights = actions.map(() => 3 ** (next() % 3));
    let state = states[next() % states.length];
    for (let length = 0; state && length < runLength; length++, left--) {
      yield { state, isInitial: length === 0 };
      state = step(state, weights);
    }
  }
}
