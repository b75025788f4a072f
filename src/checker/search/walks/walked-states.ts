/**
 * Collects the states of random walks, for a partial state graph. Many lassos lie at the end of a model's workload, far
 * deeper than a breadth-first search gets. Each walk has its own weights for the actions, so that some walks have few
 * faults and others many. Both evaluators take the same walks.
 */
import { type CapacityOverflow, openProbe, type ProbeAssembly } from "../../engine/index.ts";
import type { Engine } from "../compiled/engine.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { GraphStart } from "../liveness/index.ts";
import { actionWeights } from "./archive.ts";
import { createGenerator, type Generator } from "./generator.ts";

export interface PartWalks {
  /** The number of states in all walks together, counting repeated ones. */
  readonly length: number;
  /** The maximum number of states in one walk. */
  readonly depth: number;
  readonly seed: number;
}

interface WalkSpace<Start, State> {
  readonly starts: readonly Start[];
  readonly actionCount: number;
  stateOf(start: Start): State;
  /** Returns a function that lists an action's successors that differ from `state` and satisfy the constraints. */
  successorsOf(state: State): (action: number) => readonly State[];
}

/** Draws an index with a probability proportional to its weight. Returns undefined if all weights are 0. */
function drawWeighted(weights: readonly number[], draw: Generator): number | undefined {
  let total = 0;
  for (let at = 0; at < weights.length; at++) total += weights[at]!;
  if (total === 0) return undefined;
  let index = 0;
  for (let rest = draw(total); rest >= weights[index]!; index++) rest -= weights[index]!;
  return index;
}

function walk<Start, State>(
  { starts, actionCount, stateOf, successorsOf }: WalkSpace<Start, State>,
  { length, depth, seed }: PartWalks,
): GraphStart<Start, State> {
  const initial = new Set<Start>();
  const visited: State[] = [];
  for (let number = 0; visited.length < length && starts.length > 0; number++) {
    const draw = createGenerator(seed, number);
    const weights = Array.from({ length: actionCount }, () => actionWeights[draw(actionWeights.length)]!);
    const next = (state: State): State | undefined => {
      const successorsBy = successorsOf(state);
      const left = weights.slice();
      for (let action = drawWeighted(left, draw); action !== undefined; action = drawWeighted(left, draw)) {
        const successors = successorsBy(action);
        if (successors.length > 0) return successors[draw(successors.length)];
        left[action] = 0;
      }
      return undefined;
    };
    const start = starts[draw(starts.length)]!;
    initial.add(start);
    const end = Math.min(length, visited.length + depth);
    for (let state: State | undefined = stateOf(start); state && visited.length < end; state = next(state))
      visited.push(state);
  }
  return { initial: [...initial], visited };
}

type Machine<State, Step extends Edge<State>> = Pick<
  Searchable<State, Step, unknown, unknown>,
  "initial" | "inside" | "expand" | "key"
>;

function isInside<State>(machine: Pick<Machine<State, Edge<State>>, "inside">, state: State): boolean {
  const inside = machine.inside(state);
  return "value" in inside && inside.value;
}

/** Takes the walks with the interpreter. `actionOf` returns the position of a step's action. */
export function walkedStates<State, Step extends Edge<State>>(
  machine: Machine<State, Step>,
  actionCount: number,
  actionOf: (step: Step) => number,
  walks: PartWalks,
): GraphStart<State> {
  const starts = machine.initial().states.filter((state) => isInside(machine, state));
  const successorsOf = (state: State) => {
    const [key, { steps }] = [machine.key(state), machine.expand(state)];
    return (action: number) =>
      steps
        .filter((step) => actionOf(step) === action)
        .map(({ target }) => target)
        .filter((target) => machine.key(target) !== key && isInside(machine, target));
  };
  return walk({ starts, actionCount, stateOf: (state) => state, successorsOf }, walks);
}

/** Takes the walks with the compiled engine, and returns the visited states in packed form. */
export function walkedWords<State, Step extends Edge<State>>(
  machine: Machine<State, Step>,
  assembly: ProbeAssembly,
  encode: Engine<State>["encode"],
  walks: PartWalks,
): GraphStart<State, Uint32Array> | CapacityOverflow {
  const starts = machine.initial().states.filter((state) => isInside(machine, state));
  let overflow: CapacityOverflow | undefined;
  let current: Uint32Array = new Uint32Array(assembly.wordCount);
  let successors: Uint32Array[] = [];
  const probe = openProbe(assembly, {
    emit() {
      const isSame = current.every((word, at) => word === probe.successor[at]);
      if (!isSame && probe.inside() === 1) successors.push(probe.successor.slice());
    },
    crowded(crowded) {
      overflow ??= { kind: "crowded", crowded };
    },
  });
  const stateOf = (start: State): Uint32Array => {
    const words = encode(start);
    if (!("crowded" in words)) return words;
    overflow ??= words;
    return current;
  };
  const successorsBy = (action: number): readonly Uint32Array[] => {
    successors = [];
    if (!overflow) probe.actions[action]!();
    return successors;
  };
  const successorsOf = (state: Uint32Array) => {
    current = state;
    if (!overflow) probe.load(state);
    return successorsBy;
  };
  const walked = walk({ starts, actionCount: assembly.actionCount, stateOf, successorsOf }, walks);
  return overflow ?? walked;
}
