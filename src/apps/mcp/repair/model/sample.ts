/** A sample of a model's correct states. A repair should preserve the model's behaviour in them. */
import { spanText } from "../../../../base/source/index.ts";
import type { Expansion, Machine, State } from "../../../../checker/interpreter/index.ts";
import type { Property, Variable } from "../../../../language/ir/index.ts";

export type StateSample = readonly (Expansion & { readonly state: State })[];

const sampleLimits = { states: 300, steps: 1500 };

function isTrueIn(state: State, property: Property, machine: Machine): boolean {
  const result = machine.property(property, state);
  return "value" in result && result.value;
}

/** Samples states breadth-first from `seeds` and the initial states. */
export function sampleOf(machine: Machine, seeds: readonly State[] = []): StateSample {
  const invariants = machine.model.properties.filter(({ kind }) => kind === "invariant");
  const queue = [...seeds, ...machine.initialStates().states.slice(0, sampleLimits.states)];
  const seen = new Set<string>();
  const sample: StateSample[number][] = [];
  for (const state of queue) {
    if (sample.length >= sampleLimits.states || queue.length >= sampleLimits.steps) break;
    const key = machine.key(state);
    if (seen.has(key)) continue;
    seen.add(key);
    if (!invariants.every((invariant) => isTrueIn(state, invariant, machine))) continue;
    if (!machine.model.constraints.every((constraint) => machine.value(constraint, state) === true)) continue;
    const expansion = machine.expand(state);
    sample.push({ ...expansion, state });
    for (const { target } of expansion.steps) queue.push(target);
  }
  return sample;
}

/** Returns the formatted value of a variable for each member of its process. */
export const shownValues = (variable: Variable, state: State, machine: Machine): readonly string[] =>
  (variable.process?.members ?? [undefined]).map((owner) => machine.show(state.get(variable, owner)));

/** Returns the names of the actions that change the state or fail in some sampled state. */
export function effectiveActions(sample: StateSample, machine: Machine): ReadonlySet<string> {
  const attempts = sample.flatMap(({ state, steps, failures }) => [
    ...steps.filter(({ target }) => machine.key(target) !== machine.key(state)),
    ...failures,
  ]);
  return new Set(attempts.map(({ label }) => label.action.name));
}

/** Returns the texts of the assertions that are executed in some sampled state in which no step fails. */
export function passedAssertions(sample: StateSample, machine: Machine): ReadonlySet<string> {
  const texts = new Set<string>();
  machine.watch({
    evaluated() {},
    executed({ kind, span }) {
      if (kind === "assert" && /^assert\b/.test(spanText(span))) texts.add(spanText(span));
    },
  });
  for (const { state, failures } of sample) if (failures.length === 0) machine.expand(state);
  machine.watch(undefined);
  return texts;
}

/**
 * Returns the sampled states and steps as strings that can be compared with those of another model with the same
 * variables.
 */
export function stepTextsOf(sample: StateSample, machine: Machine): ReadonlySet<string> {
  return new Set(
    sample.flatMap(({ state, steps }) => {
      const values = machine.model.variables.map((variable) => shownValues(variable, state, machine)).join();
      return [values, ...steps.map(({ label }) => `${values} ${label.self} ${label.action.name}`)];
    }),
  );
}

/** 0 for equal sets, 1 for disjoint sets. */
export function jaccardDistance(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const shared = [...one].filter((item) => other.has(item)).length;
  return 1 - shared / Math.max(1, one.size + other.size - shared);
}
