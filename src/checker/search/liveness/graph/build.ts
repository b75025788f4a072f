/**
 * Builds a state graph with the interpreter, one state at a time. The size is known from an earlier search.
 * Construction stops at a state in which an atom fails to evaluate, which is a model error.
 */
import { assert, type SlicedWork, type Supervisor } from "../../../../base/support/index.ts";
import type { Permutation } from "./annotations.ts";
import { GraphDraft, type GraphSize, type GraphStart, outside, type StateGraph, type StepLabel } from "./graph.ts";

/** A transition system whose steps carry label numbers. */
export interface LabelledSystem<State> {
  start(): GraphStart<State>;
  expand(state: State): {
    readonly steps: readonly { readonly target: State; readonly label: number }[];
    /** The labels of steps that a bound cut off. It may also have one for steps that fail. */
    readonly cuts: readonly number[];
  };
  key(state: State): string;
  /** Whether the state satisfies the constraints. States that do not are not explored further. */
  inside(state: State): boolean;
  /** Evaluates an atom. Returns undefined if evaluation fails. */
  atom(position: number, state: State): boolean | undefined;
}

export interface BuiltGraph<State> {
  readonly graph: StateGraph;
  /**
   * Returns a state's number, or undefined if it is not in the graph. With symmetry reduction, returns the number of
   * its representative or, if `renaming` is given, of its image under that permutation provided that the image is a
   * representative.
   */
  readonly numberOf: (state: State, renaming?: Permutation) => number | undefined;
  /** Whether an atom failed to evaluate in the last state of the graph. */
  readonly failed: boolean;
}

/** Builds the graph. Returns undefined if stopped. */
export function buildGraph<State>(
  source: LabelledSystem<State>,
  size: GraphSize,
  labels: readonly StepLabel[],
  atomCount: number,
  watch: Supervisor,
): Promise<BuiltGraph<State> | undefined> {
  const maxStates = size.isPartial ? size.states : Infinity;
  return watch.runInSlices(fillDraft(source, new GraphDraft(size, labels, atomCount), maxStates, atomCount, watch));
}

function* fillDraft<State>(
  source: LabelledSystem<State>,
  draft: GraphDraft,
  maxStates: number,
  atomCount: number,
  watch: Supervisor,
): SlicedWork<BuiltGraph<State> | undefined> {
  const numbers = new Map<string, number>();
  const waiting: State[] = [];
  const enter = (state: State): number => {
    const key = source.key(state);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    if (waiting.length >= maxStates) return outside;
    waiting.push(state);
    numbers.set(key, waiting.length);
    return waiting.length;
  };
  const { initial, visited = [] } = source.start();
  for (const number of new Set(initial.map(enter))) if (number !== outside) draft.initial.push(number);
  for (const state of visited) enter(state);
  let failed = false;
  for (let at = 0; at < waiting.length && !failed; at++) {
    if (at % 256 === 255 && (yield watch.pause)) return undefined;
    const state = waiting[at];
    assert(state !== undefined, "the queue has no gaps");
    draft.startState();
    for (let atom = 0; atom < atomCount; atom++) {
      const value = source.atom(atom, state);
      if (value) draft.setAtom(atom);
      if (value === undefined) failed = true;
    }
    const { steps, cuts } = source.expand(state);
    const isInside = source.inside(state);
    const own = source.key(state);
    for (const { target, label } of steps)
      draft.addStep(isInside || source.key(target) === own ? enter(target) : outside, label);
    for (const label of cuts) draft.addStep(outside, label);
  }
  return { graph: draft.finish(), numberOf: (state) => numbers.get(source.key(state)), failed };
}
