/** Statistics of a lock-step search that only `--json` shows. */
import type { Machine } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { ExploredStates } from "./product/explored-states.ts";
import type { Tally } from "./product/tally.ts";

export interface StepCounts {
  /** Steps of the code in which the model takes no action. */
  readonly stutters: number;
  /** Steps of the code that a crash interrupts. */
  readonly interrupted: number;
  /** The depth of the deepest product state; initial ones have depth 1. */
  readonly depth: number;
  readonly actions: readonly {
    /** For example `Server.timeout` or `lose`. */
    readonly name: string;
    /** How often the action was part of a step. */
    readonly taken: number;
  }[];
}

export function stepCounts({ model }: Machine, tally: Tally, { depth }: ExploredStates): StepCounts {
  const taken = new Map<Action, number>();
  let [stutters, interrupted] = [0, 0];
  for (const { summary, count } of tally.counters()) {
    for (const action of summary.actions) increment(taken, action, count);
    if (summary.isStutter) stutters += count;
    if (summary.isInterrupted) interrupted += count;
  }
  const actions = model.actions.map((action) => ({
    name: action.process ? `${action.process.name}.${action.name}` : action.name,
    taken: taken.get(action) ?? 0,
  }));
  return { stutters, interrupted, depth: depth + 1, actions };
}

const increment = (counts: Map<Action, number>, action: Action, by = 1): void => {
  counts.set(action, (counts.get(action) ?? 0) + by);
};
