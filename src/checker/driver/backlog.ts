/** Tells whether a running search can still finish within its time limit. */
import type { SearchStatistics } from "../search/index.ts";

/** Estimates how long the search needs at least, from the size of its last two levels. */
export class Backlog {
  #latest: SearchStatistics | undefined;
  #previousLevel = 0;

  secondsFor(statistics: SearchStatistics): number {
    const { depth, queue, states, seconds } = statistics;
    if (this.#latest && this.#latest.depth !== depth) this.#previousLevel = this.#latest.queue;
    this.#latest = statistics;
    const waiting = Math.max(queue, this.#previousLevel);
    return (waiting * seconds) / Math.max(1, states - waiting);
  }
}
