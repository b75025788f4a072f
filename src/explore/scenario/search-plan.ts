/**
 * What the attempts of one search have learned. A search starts with optimistic or cheap choices. When one turns out to be
 * wrong, the code that notices changes the plan and throws `Restart`.
 */

import type { CoveredBound } from "../outcome/outcome.ts";
import type { ConditionName, Settings } from "./options.ts";

export class SearchPlan {
  /** Whether the orders of independent requests are merged. `later` waits until a service has many states. */
  mergesRequests: "now" | "later" | "never";
  /** The stores in which something has observed the order of a `Map` or a `Set`. */
  readonly orderedStores = new Set<string>();
  /** Whether the code is known to read the clock. If not, only the distances to the timers matter. */
  isClockRead: boolean;
  /** The booleans and falsy values that each condition has returned. */
  readonly results = { always: new Set<unknown>(), atEnd: new Set<unknown>(), atUntil: new Set<unknown>() };
  /** The conditions that have returned `undefined`, although their text returns a value. */
  readonly predicates = new Set<ConditionName>();
  /** For each node, the length of the longest history that has been repeated to test for nondeterminism. */
  readonly repeatedLengths = new Map<string, number>();
  /** What `Date.now()` returns at the start. */
  startTime = 0;
  /**
   * Whether the delay-bounded search, or another that follows each run to its end with servers or pauses, is in progress. The opening
   * of an exhaustive search clears this when it ends and records what it has `covered`, so that no attempt repeats it.
   */
  makesWholeRuns: boolean;
  covered: CoveredBound | undefined;
  /** Whether the exhaustive search is made with unlimited delays, so that it can fold idle polls. */
  foldsPolls = false;
  /** Whether the polls of the user's own timers may be skipped, like those of packages. */
  skipsUserPolls = true;

  /** Servers read the clock, and requests that share a pool are not independent. */
  constructor({ reduce, delays, faults }: Settings, hasServers: boolean) {
    this.isClockRead = hasServers;
    this.makesWholeRuns = hasServers || delays !== undefined || Boolean(faults.pause);
    this.mergesRequests = this.makesWholeRuns || reduce === false ? "never" : reduce ? "now" : "later";
  }
}
