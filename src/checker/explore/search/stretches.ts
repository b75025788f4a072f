/**
 * Runs work in time slices. Each slice is synchronous, and between slices the work awaits something. This lets the host
 * cancel a slice from outside, however long a single step takes.
 */

/** An asynchronous operation to run between slices. Its result is passed back to the generator. */
type Wait = () => Promise<unknown>;

export type Stretches<T> = Generator<Wait, T, unknown>;

/** Runs synchronous work, and throws `Cancelled` if the host cancels it. */
export type Endable = <T>(work: () => T) => T;

export const untilItEnds: Endable = (work) => work();

/** Thrown when work was cancelled from outside. Its partial results must be discarded. */
export class Ended extends Error {
  readonly limit: "time" | "interrupted";

  constructor(limit: "time" | "interrupted") {
    super(limit === "time" ? "time limit reached" : "interrupted");
    this.limit = limit;
  }
}

export async function inStretches<T>(work: Stretches<T>, endable: Endable): Promise<T> {
  let answer: unknown;
  for (;;) {
    const stretch = endable(() => work.next(answer));
    if (stretch.done) return stretch.value;
    answer = await stretch.value();
  }
}
