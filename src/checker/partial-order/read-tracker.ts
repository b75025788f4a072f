/** Evaluates a test in a state, and finds the cells that this evaluation depends on. */
import { createMachine, type Machine, type State, type Value } from "../interpreter/index.ts";
import { type Cell, isOfMessages, locationOf } from "./cells.ts";
import type { Analysis } from "./footprints.ts";
import type { Test } from "./groups.ts";

export class ReadTracker {
  readonly #machine: Machine;
  readonly #locations = new Set<string>();

  constructor({ machine, budget }: Analysis) {
    // The owner of a variable is the last expression that is evaluated before the variable is read.
    let last: Value | undefined;
    this.#machine = createMachine(machine.model, {
      evaluated: (expr, value) => {
        if (expr.kind === "read") this.#locations.add(locationOf(expr.variable, expr.owner && (last as string)));
        last = value;
        budget.spent += 1;
      },
      executed() {},
    });
  }

  /**
   * The result stays the same until one of `reads` changes. For example, `closed → busy` reads only `closed` while
   * that is false. `value` is undefined if the evaluation fails.
   */
  evaluate({ formula, context, reads }: Test, state: State): { value: Value | undefined; reads: readonly Cell[] } {
    this.#locations.clear();
    const value = this.#machine.value(formula, state, undefined, context.locals, context.self);
    return { value, reads: reads.filter((cell) => isOfMessages(cell) || this.#locations.has(cell.location)) };
  }
}
