/**
 * Runs work in time slices. Each slice is synchronous, and between slices the work awaits something. This lets the host
 * cancel a slice from outside, however long a single step takes.
 */

/** An asynchronous operation to run between slices. Its result is passed back to the generator. */
type Wait = () => Promise<unknown>;

export type SlicedWork<T> = Generator<Wait, T, unknown>;

/** Runs synchronous work, and throws `Cancelled` if the host cancels it. */
export type Cancellable = <T>(work: () => T) => T;

export const runToCompletion: Cancellable = (work) => work();

/** Thrown when work was cancelled from outside. Its partial results must be discarded. */
export class Cancelled extends Error {
  readonly limit: "time" | "interrupted";

  constructor(limit: "time" | "interrupted") {
    super(limit === "time" ? "time limit reached" : "interrupted");
    this.limit = limit;
  }
}

export async function runInSlices<T>(work: SlicedWork<T>, cancellable: Cancellable): Promise<T> {
  let answer: unknown;
  for (;;) {
    const slice = cancellable(() => work.next(answer));
    if (slice.done) return slice.value;
    answer = await slice.value();
  }
}
