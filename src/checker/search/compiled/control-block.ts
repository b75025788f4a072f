/**
 * The control block: counters in shared memory that coordinate the workers of a search. Updates that involve more than
 * one counter are made under the lock. Each slot is an int32:
 *
 *      0  lock         0 free, 1 held, 2 held with waiters
 *      1  stop         nonzero asks the workers to stop
 *      2  exhausted    nonzero once memory has run out
 *      3  pagesLeft    remaining memory budget, in 64 KiB pages
 *      4  room         insertions left before the visited table must grow
 *      5  active       workers that may be inserting into the table
 *      6  paused       workers that are waiting for the table to grow
 *      7  generation   incremented after each attempt to grow; paused workers wait on it
 *      8  fullTables   tables that can no longer grow, which is also the index of the current table
 *      9  refused      nonzero once the system has refused memory that the budget allowed
 *     10  chunks       frontier chunks allocated so far
 *     11  free         length of the frontier's free list
 *     12  approximate  nonzero if some orbit may have several representatives
 *     13  orderShows   nonzero if a failure may depend on the order of symmetric members
 *     16… the frontier's queues (see frontier.ts)
 */
import { pageBytes } from "../../engine/index.ts";

const names = [
  "lock",
  "stop",
  "exhausted",
  "pagesLeft",
  "room",
  "active",
  "paused",
  "generation",
  "fullTables",
  "refused",
  "chunks",
  "free",
  "approximate",
  "orderShows",
] as const;
type Name = (typeof names)[number];
const slotOf = Object.fromEntries(names.map((name, at) => [name, at])) as Record<Name, number>;

/** The number of int32 slots reserved for the control block. Other data in the same buffer follows them. */
export const controlInts = 16;

export class ControlBlock {
  readonly ints: Int32Array<SharedArrayBuffer>;

  constructor(shared: SharedArrayBuffer) {
    this.ints = new Int32Array(shared);
  }

  get(name: Name): number {
    return Atomics.load(this.ints, slotOf[name]);
  }

  set(name: Name, value: number): void {
    Atomics.store(this.ints, slotOf[name], value);
  }

  /** Adds atomically and returns the previous value. */
  add(name: Name, value: number): number {
    return Atomics.add(this.ints, slotOf[name], value);
  }

  /** Takes 64 KiB pages from the memory budget. Returns false, and takes nothing, if too few are left. */
  reserve(pages: number): boolean {
    if (this.add("pagesLeft", -pages) >= pages) return true;
    this.add("pagesLeft", pages);
    return false;
  }

  reserveBytes(bytes: number): boolean {
    return this.reserve(Math.ceil(bytes / pageBytes));
  }

  /** Runs `work` while holding the lock, a futex-style mutex. */
  locked<T>(work: () => T): T {
    let before = Atomics.compareExchange(this.ints, slotOf.lock, 0, 1);
    while (before !== 0) {
      if (before === 2 || Atomics.compareExchange(this.ints, slotOf.lock, 1, 2) !== 0)
        Atomics.wait(this.ints, slotOf.lock, 2);
      before = Atomics.compareExchange(this.ints, slotOf.lock, 0, 2);
    }
    try {
      return work();
    } finally {
      if (Atomics.exchange(this.ints, slotOf.lock, 0) === 2) Atomics.notify(this.ints, slotOf.lock, 1);
    }
  }

  /** Blocks until `generation` differs from `before`. */
  awaitGeneration(before: number): void {
    while (this.get("generation") === before) Atomics.wait(this.ints, slotOf.generation, before);
  }

  nextGeneration(): void {
    this.add("generation", 1);
    Atomics.notify(this.ints, slotOf.generation);
  }
}
