/**
 * Limits the work of an audit. The unit is about one evaluated expression. It counts work rather than time, so that
 * the sample does not depend on the speed of the machine.
 */

import type { SlicedWork } from "../../../base/support/index.ts";
import { type Failure, isEvaluatorLimit, type Observer } from "../../interpreter/index.ts";

/** Each pass gets `base`, and one unit for every few transitions of its search, up to `max`. */
const allowance = { base: 30_000, transitionsPerUnit: 400, max: 1_000_000 };
/** The work that may go into a minimum number of comparisons, however small the budget is. */
const maxWorkForMinimum = 2_000_000;
const maxChargeForRefusal = 10_000;
const workBetweenPauses = 100_000;

/** Ends the comparison of one item, which then does not count. */
class Abandoned extends Error {}

/**
 * Abandons the current item if the interpreter has given up on an expression that has a value, such as a quantifier
 * over more values than it can list. The engine has other limits, so that is no disagreement.
 */
export function abandonAtLimit(failure: Failure): void {
  // An integer overflow is an error in both evaluators.
  if (isEvaluatorLimit(failure) && failure.rule !== "range") throw new Abandoned();
}

export class Budget {
  readonly total: number;
  readonly #pause: () => Promise<void>;
  #spent = 0;
  #pausedAt = 0;
  /** The value of `#spent` at which the current item is abandoned. */
  #limit = Number.POSITIVE_INFINITY;

  /** The members of a family share the base allowance. `pause` throws to stop the audit. */
  constructor(transitions: number, familySize: number, pause: () => Promise<void>) {
    const { base, transitionsPerUnit, max } = allowance;
    this.total = Math.min(max, base / familySize + transitions / transitionsPerUnit);
    this.#pause = pause;
  }

  readonly spend = (amount: number): void => {
    const isRefused = this.#spent + amount > this.#limit;
    // Work that is refused is not done, so it leaves room for cheaper items.
    this.#spent += isRefused ? Math.min(amount, maxChargeForRefusal) : amount;
    if (isRefused) throw new Abandoned();
  };

  /** Charges the interpreter's work. */
  readonly observer: Observer = {
    evaluated: () => this.spend(1),
    executed: () => this.spend(1),
    working: this.spend,
    listed: this.spend,
  };

  /**
   * Calls `compare` on the items in order, until `share` of the budget is spent and `minimum` items are done. An item
   * that overdraws the budget by far is abandoned. Returns the number of items that were done.
   */
  *each<T>(items: Iterable<T>, share: number, compare: (item: T) => void, minimum = 0): SlicedWork<number> {
    const start = this.#spent;
    let done = 0;
    for (const item of items) {
      const end = start + (done < minimum ? maxWorkForMinimum : share * this.total);
      if (this.#spent >= end) break;
      this.#limit = end + this.total;
      try {
        compare(item);
        done += 1;
      } catch (error) {
        if (!(error instanceof Abandoned)) throw error;
      }
      this.#limit = Number.POSITIVE_INFINITY;
      if (this.#spent - this.#pausedAt < workBetweenPauses) continue;
      this.#pausedAt = this.#spent;
      yield this.#pause;
    }
    return done;
  }
}
