/** Limits the work of the reduction by a count instead of by time, so that its result is the same on every machine. */

/** Thrown when the reduction is too expensive for a model, or cannot decide it. The message is shown to the user. */
export class GaveUp extends Error {}

/** One unit is about the work of evaluating one node of an expression in the interpreter. */
export class Budget {
  spent = 0;
  limit: number;
  /** The reason for giving up at the current limit. */
  reason = "the model is too large to analyse";

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Records work. Throws `GaveUp` if the total exceeds the limit. */
  spend(units: number): void {
    this.spent += units;
    if (this.spent > this.limit) throw new GaveUp(this.reason);
  }
}
