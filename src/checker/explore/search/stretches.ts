/**
 * Work in stretches: in each it lets nothing else happen, and between two it waits for something. So whoever carries it out
 * can end a stretch from outside, however long a single step of it takes.
 */

/** Something to wait for; what comes of it is the answer to the work that yielded it. */
type Wait = () => Promise<unknown>;

export type Stretches<T> = Generator<Wait, T, unknown>;

/** Carries out work that never pauses; throws `Ended` when it has ended it from outside. */
export type Endable = <T>(work: () => T) => T;

export const untilItEnds: Endable = (work) => work();

/** Work was ended from outside: what it was working on is to be thrown away. */
export class Ended extends Error {
  readonly limit: "time" | "interrupted";

  constructor(limit: "time" | "interrupted") {
    super(limit === "time" ? "time was up" : "interrupted");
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
