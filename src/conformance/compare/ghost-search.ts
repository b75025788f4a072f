/**
 * Two ways to follow the explored product states with the model's ghosts. Ghosts record history, so their values depend
 * on the path to a product state. A sample of shortest paths can show that a claim is reached. Only all paths can show
 * that it is not.
 */

import type { Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import type { GhostReplay, GhostState } from "./ghost-replay.ts";
import type { ExploredStates } from "./product/explored-states.ts";
import type { Successor } from "./product/outcome.ts";
import type { ProductState } from "./product/product-state.ts";

/** The graph of product states. */
export interface ProductGraph {
  readonly initial: readonly ProductState[];
  successorsOf(state: ProductState): Iterable<Successor>;
  /** Equal for equal product states. */
  keyOf(state: ProductState): string;
}

interface Effort {
  /** The number of steps to replay. */
  readonly maxSteps: number;
  /** Whether nothing is left to look for. */
  isDone(): boolean;
}

/** Multiples of this fraction spread evenly over an interval, however many are taken. */
const goldenFraction = (Math.sqrt(5) - 1) / 2;

/** Replays the shortest paths to the deepest product state, and then to states from all depths. */
export function* replayShortestPaths(explored: ExploredStates, replay: GhostReplay, effort: Effort): Pausable<void> {
  const { size } = explored;
  const known = new Map<number, ProductState>();
  const replayed = new Map<ProductState, readonly GhostState[]>();
  for (let sample = 0, steps = 0; sample < size && steps < effort.maxSteps && !effort.isDone(); sample++) {
    yield;
    const path: ProductState[] = [];
    const index = size - 1 - Math.floor(((sample * goldenFraction) % 1) * size);
    for (let at: ProductState | undefined = explored.withPath(index, known); at; at = at.from?.pair) path.unshift(at);
    let ghosts: readonly GhostState[] = [];
    for (const state of path) {
      const { from, states } = state;
      ghosts = cached(replayed, state, () =>
        from ? [...new Set(ghosts.flatMap((one) => replay.follow(one, from.steps, states)))] : replay.start(states),
      );
    }
    steps += path.length;
  }
}

/** Explores every combination of a product state with values of the ghosts. Returns whether it has seen them all. */
export function* replayAllPaths(graph: ProductGraph, replay: GhostReplay, effort: Effort): Pausable<boolean> {
  const queue: { readonly state: ProductState; readonly ghosts: readonly GhostState[] }[] = [];
  const known = new Set<string>();
  const add = (state: ProductState, ghosts: readonly GhostState[]) => {
    const key = `${[...new Set(ghosts.map(({ id }) => id))].sort()} ${graph.keyOf(state)}`;
    if (!known.has(key)) queue.push({ state, ghosts: [...new Set(ghosts)] });
    known.add(key);
  };
  for (const state of graph.initial) add(state, replay.start(state.states));
  let steps = 0;
  let isComplete = true;
  for (const { state, ghosts } of queue) {
    if (steps >= effort.maxSteps || effort.isDone()) return false;
    yield;
    for (const successor of graph.successorsOf(state)) {
      // A step that a constraint or an `edge` cuts has been matched too, so the code does reach its target.
      const matches = successor.kind === "pair" || successor.kind === "cut" ? (successor.ways ?? []) : [];
      const next = matches.flatMap((match) => ghosts.flatMap((one) => replay.follow(one, match.steps, [match.state])));
      steps += matches.length * ghosts.length;
      if (successor.kind !== "pair") continue;
      // With ghosts the step may fail, on an `assert` or on a ghost that outgrows its type.
      if (next.length === 0) isComplete = false;
      else add(successor.pair, next);
    }
  }
  return isComplete;
}
