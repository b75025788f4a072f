/** Counts the work of incremental evaluation, in expressions evaluated and items visited, and enforces a limit on it. */

/** Thrown when an evaluation exceeds its work limit. */
export class WorkExceeded extends Error {}

const workBetweenCheckpoints = 4096;

export class Meter {
  work = 0;
  #limit = Infinity;
  #nextCheck = workBetweenCheckpoints;
  readonly #checkpoint: (() => void) | undefined;

  /** `checkpoint` is called regularly, and may throw to end the evaluation. */
  constructor(checkpoint?: () => void) {
    this.#checkpoint = checkpoint;
  }

  /** From now on, `charge` throws once more than `maxWork` is added. */
  allow(maxWork: number): void {
    this.#limit = this.work + maxWork;
    this.#nextCheck = Math.min(this.#nextCheck, this.#limit);
  }

  charge(work: number): void {
    this.work += work;
    if (this.work <= this.#nextCheck) return;
    if (this.work > this.#limit) throw new WorkExceeded();
    this.#nextCheck = Math.min(this.work + workBetweenCheckpoints, this.#limit);
    this.#checkpoint?.();
  }
}
