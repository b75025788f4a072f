/**
 * Builds the state graph for the reference procedure from the interpreter's states and steps. Events and fairness
 * conditions are matched directly against their patterns. Sets of fairness conditions are bit masks.
 */
import type { Label, Machine, State } from "../../../../../src/checker/interpreter/index.ts";

export interface ReferenceStep {
  readonly to: number;
  readonly events: ReadonlySet<number>;
  /** The fairness conditions that this step satisfies. A stuttering step satisfies none. */
  readonly fair: number;
}

export interface Vertex {
  readonly state: State;
  /** Whether the state satisfies the constraints. */
  readonly isInside: boolean;
  /** The truth value of each atom. */
  readonly truth: readonly boolean[];
  readonly steps: readonly ReferenceStep[];
  /** The fairness conditions that have an enabled non-stuttering step. */
  readonly enabled: number;
  /** Like `enabled`, but without the steps that a bound or a constraint cuts. */
  readonly enabledInside: number;
  /** The fairness conditions that have a step which a bound or a constraint cuts. */
  readonly cut: number;
}

export interface ReferenceGraph {
  readonly places: readonly Vertex[];
  readonly initial: readonly number[];
  /** Whether some step leads to an unexplored state. */
  readonly isCut: boolean;
}

/** The number of non-sign bits in a 32-bit integer. */
const maxConditions = 31;

/** Returns undefined if the model has more than `maxStates` states, too many fairness conditions, or a model error. */
export function graphOf(machine: Machine, maxStates: number): ReferenceGraph | undefined {
  const { fairness, events, atoms } = machine.model.behaviours;
  if (fairness.length > maxConditions) return undefined;
  const states: State[] = [];
  const numbers = new Map<string, number>();
  const enter = (state: State, key: string): number => {
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, states.length);
    return states.push(state) - 1;
  };
  const isTrue = (state: State) => (formula: (typeof atoms)[number]) => {
    const result = machine.evaluate(formula, state);
    return "value" in result && result.value;
  };
  const inside = (state: State) => machine.model.constraints.every(isTrue(state));
  const fairOf = (label: Label) =>
    fairness.reduce(
      (bits, { patterns }, at) => (patterns.some((one) => machine.fits(one, label)) ? bits | (1 << at) : bits),
      0,
    );
  const eventsOf = (label: Label) =>
    new Set([...events.keys()].filter((one) => events[one]!.some((pattern) => machine.fits(pattern, label))));
  const start = machine.initialStates();
  if (start.failures.length > 0) return undefined;
  const initial = new Set(start.states.map((state) => enter(state, machine.key(state))));
  const vertices: Vertex[] = [];
  let isCut = false;
  for (const state of states) {
    if (states.length > maxStates) return undefined;
    const expansion = machine.expand(state);
    // A state outside the constraints is included, but its successors are not.
    const isInside = inside(state);
    if (expansion.failures.length > 0 && isInside) return undefined;
    const own = machine.key(state);
    // Every state has a stuttering step.
    const stutter: ReferenceStep = { to: vertices.length, events: new Set(), fair: 0 };
    const steps = new Map([[textOf(stutter), stutter]]);
    let [enabled, enabledInside] = [expansion.failures.length > 0 ? -1 : 0, 0];
    isCut ||= expansion.cuts.length > 0;
    for (const label of expansion.cuts) enabled |= fairOf(label);
    let cut = enabled;
    for (const { label, target } of expansion.steps) {
      const key = machine.key(target);
      const fair = key === own ? 0 : fairOf(label);
      enabled |= fair;
      if (!isInside && key !== own) {
        isCut = true;
        cut |= fair;
        continue;
      }
      enabledInside |= fair;
      const step = { to: enter(target, key), events: eventsOf(label), fair };
      steps.set(textOf(step), step);
    }
    const truth = atoms.map(isTrue(state));
    vertices.push({ state, isInside, truth, steps: [...steps.values()], enabled, enabledInside, cut });
  }
  return { places: vertices, initial: [...initial], isCut };
}

const textOf = ({ to, events, fair }: ReferenceStep): string => `${to} ${fair} ${[...events].join()}`;
