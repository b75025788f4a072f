/** Statistics of a lock-step search that release 0f38c42 reported, and that only `--json` and `--left-out` still show. */
import type { Machine, Step } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { ExploredStates } from "./product/explored-states.ts";
import type { Successor } from "./product/outcome.ts";
import type { ProductState } from "./product/product-state.ts";
import type { Tally } from "./product/tally.ts";

/** The deprecated options of `check lockstep`. */
export interface LegacyOptions {
  /** Also count the steps of the model that the code does not take. */
  readonly leftOut?: boolean;
  /** Check the goal from every n-th product state only; 0 for none. */
  readonly progress?: number;
}

export interface LegacyCounts {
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
    /** With `leftOut`: the action's steps from all product states, and how many of these are not taken. */
    readonly possible?: number;
    readonly left?: number;
  }[];
}

export class LegacyStatistics {
  readonly #machine: Machine;
  readonly #leftOut: boolean;
  readonly #possible = new Map<Action, number>();
  readonly #left = new Map<Action, number>();
  /** The steps taken from the product state that is being expanded. */
  readonly #takenHere = new Set<string>();

  constructor(machine: Machine, { leftOut = false }: LegacyOptions = {}) {
    this.#machine = machine;
    this.#leftOut = leftOut;
  }

  count(successor: Successor): void {
    if (!this.#leftOut || (successor.kind !== "pair" && successor.kind !== "cut")) return;
    for (const { steps } of successor.ways ?? []) if (steps[0]) this.#takenHere.add(this.#identity(steps[0]));
  }

  /** Called when all successors of `pair` have been counted. */
  expanded({ states }: ProductState): void {
    if (!this.#leftOut) return;
    for (const step of this.#machine.expand(states[0]!).steps) {
      increment(this.#possible, step.label.action);
      if (!this.#takenHere.has(this.#identity(step))) increment(this.#left, step.label.action);
    }
    this.#takenHere.clear();
  }

  counts(tally: Tally, { depth }: ExploredStates): LegacyCounts {
    const taken = new Map<Action, number>();
    let [stutters, interrupted] = [0, 0];
    for (const { summary, count } of tally.counters()) {
      for (const action of summary.actions) increment(taken, action, count);
      if (summary.isStutter) stutters += count;
      if (summary.isInterrupted) interrupted += count;
    }
    const actions = this.#machine.model.actions.map((action) => ({
      name: action.process ? `${action.process.name}.${action.name}` : action.name,
      taken: taken.get(action) ?? 0,
      ...(this.#leftOut ? { possible: this.#possible.get(action) ?? 0, left: this.#left.get(action) ?? 0 } : {}),
    }));
    return { stutters, interrupted, depth: depth + 1, actions };
  }

  /** Identifies a step without its target, because a cached step may carry the target of an earlier, similar state. */
  #identity({ label: { action, self, parameters, envelope } }: Step): string {
    const { show } = this.#machine;
    const message = envelope && [
      envelope.message.name,
      envelope.from,
      envelope.to,
      ...envelope.fields.map((field) => show(field)),
    ];
    return JSON.stringify([action.id, self, parameters.map(({ value }) => show(value)), message]);
  }
}

const increment = (counts: Map<Action, number>, action: Action, by = 1): void => {
  counts.set(action, (counts.get(action) ?? 0) + by);
};
