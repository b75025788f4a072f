/**
 * The choices with which one attempt searches, and what the attempts of a search have learned. A search starts with
 * optimistic or cheap choices. The code that finds one to be wrong throws `Replan`, and the next attempt gets another plan.
 */

import type { CoveredBound } from "../outcome/outcome.ts";
import { Restart } from "../runtime/index.ts";
import type { Settings } from "./options.ts";

export interface SearchPlan {
  /** Whether the orders of independent requests are merged. `later` waits until a service has many states. */
  readonly mergesRequests: "now" | "later" | "never";
  /** Whether the code is known to read the clock. If not, only the distances to the timers matter. */
  readonly isClockRead: boolean;
  /** Whether the search begins by following each run to its end, as the delay-bounded search does. */
  readonly opensWithRuns: boolean;
  /** Whether the exhaustive search is made with unlimited delays, so that it can fold idle polls. */
  readonly foldsPolls: boolean;
  /** Whether the polls of the user's own timers may be skipped, like those of packages. */
  readonly skipsUserPolls: boolean;
}

/** Servers read the clock, and requests that share a pool are not independent. */
export function firstPlan({ reduce, delays, faults }: Settings, hasServers: boolean): SearchPlan {
  const opensWithRuns = hasServers || delays !== undefined || Boolean(faults.pause);
  const mergesRequests = opensWithRuns || reduce === false ? "never" : reduce ? "now" : "later";
  return { mergesRequests, isClockRead: hasServers, opensWithRuns, foldsPolls: false, skipsUserPolls: true };
}

export class Replan extends Restart {
  readonly changes: Partial<SearchPlan>;

  constructor(changes: Partial<SearchPlan>) {
    super();
    this.changes = changes;
  }
}

/** Facts that stay true under any plan, so that no attempt has to find them again. */
export class Learned {
  /** The stores in which something has observed the order of a `Map` or a `Set`. */
  readonly orderedStores = new Set<string>();
  /** For each node, the length of the longest history that has been repeated to test for nondeterminism. */
  readonly repeatedLengths = new Map<string, number>();
  /** The result of the opening of an exhaustive search, once it has ended. */
  opening: { readonly covered: CoveredBound | undefined } | undefined;
}

/** Whether a search that follows each run to its end is in progress. */
export const makesWholeRuns = ({ plan, learned }: { readonly plan: SearchPlan; readonly learned: Learned }): boolean =>
  plan.foldsPolls || (plan.opensWithRuns && !learned.opening);
