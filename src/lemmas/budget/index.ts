/**
 * Limits the search by the work that it has done, and not by time, so that a result repeats on every machine. Each kind
 * of work has a fixed price, which is about its time in nanoseconds.
 */

export class BudgetSpent extends Error {}

const prices = {
  /** One action of the compiled engine. */
  step: 1000,
  /** Evaluating one cell of a sample. */
  cell: 20,
  /** Evaluating one quantity of a law in the interpreter. */
  quantity: 8000,
  /** An operation on a word of a bit set. */
  word: 3,
  /** Creating an atom, or evaluating one in a single state. */
  atom: 150,
  /** A value that the encoder lists. */
  "listed value": 10_000,
  /** Creating a gate, and evaluating one. */
  gate: 3000,
  "gate value": 40,
  /** A query of a session, one of Z3's resource units in it, and one input in its answer. */
  query: 1_000_000,
  "query unit": 350,
  input: 30_000,
  /** A query for all sizes, one character of its text, and one resource unit that it uses. */
  proof: 20_000_000,
  character: 500,
  "proof unit": 2500,
};

const workBetweenPauses = 30e6;

export class Budget {
  /** In seconds. */
  limit: number;
  #work = 0;
  #paused = 0;
  readonly #pause: () => Promise<void>;

  constructor(limit: number, pause: () => Promise<void>) {
    this.limit = limit;
    this.#pause = pause;
  }

  /** In seconds. */
  get spent(): number {
    return this.#work / 1e9;
  }

  spend(kind: keyof typeof prices, count: number): void {
    this.#work += prices[kind] * count;
  }

  /** Runs `work` with another limit. Returns whether it has ended before that. */
  async within(limit: number, work: () => Promise<unknown>): Promise<boolean> {
    const outer = this.limit;
    this.limit = limit;
    try {
      await work();
      return true;
    } catch (problem) {
      if (problem instanceof BudgetSpent) return false;
      throw problem;
    } finally {
      this.limit = outer;
    }
  }

  /** Throws `BudgetSpent` beyond the limit. Now and then it yields, so that an interrupt can end the search. */
  async check(): Promise<void> {
    if (this.spent > this.limit) throw new BudgetSpent();
    if (this.#work - this.#paused < workBetweenPauses) return;
    this.#paused = this.#work;
    await this.#pause();
  }
}
