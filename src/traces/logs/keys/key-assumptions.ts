/**
 * Finds what a conforming key had to assume: unlogged faults, another order of its events, and copies of lines. The
 * first path that a search finds may assume more than it needs, so the search is repeated with less.
 */

import { asSorted, type EventOrder, type Freedom } from "./event-order.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeySearch } from "./key-search.ts";

/** An order that differs from the times, or from the lines of a file that have equal times. */
export interface Reordering {
  /** The smallest lag that is found to allow it. */
  readonly lag: number;
  readonly firstMoved: KeyEvent;
}

export interface Assumptions {
  /** The search whose path has these assumptions, and the fewest `faults` that were found. */
  readonly search: KeySearch;
  readonly reordering: Reordering | undefined;
  /** Whether the key needs a particular order of events that the logs leave open, such as equal times in two files. */
  readonly isInterleaved: boolean;
  /** Whether the key is not known to conform, without a further reordering, if its identical lines are separate events. */
  readonly needsCopies: boolean;
}

/** The number of searches that may be spent on lowering one figure. */
const maxRepeats = 20;
/** Lags are reported to this precision. */
const lagPrecision = 0.001;

/** `slack` is what the mapping allows. Lags up to `knownLag`, which another key needs, are not told apart. */
export function assumptionsOf(accepted: KeySearch, slack: number, knownLag: number): Assumptions {
  const fewest = withFewestFaults(accepted, slack);
  const inOrder = withoutReordering(fewest);
  const search = inOrder ?? fewest;
  const { firstMoved, copies, order } = search;
  // An order that replaces the copies must not be an assumption itself, unless the key needs reordering anyway.
  const freedom = inOrder ? withinLogOrder(order) : { slack, keepsLines: false };
  return {
    search,
    reordering: inOrder ? undefined : { lag: smallestLag(search, knownLag), firstMoved: firstMoved! },
    isInterleaved: inOrder?.firstMoved !== undefined,
    needsCopies: copies > 0 && !search.repeat({ ...freedom, hasNoCopies: true }).isAccepted,
  };
}

/** The number of faults of each kind on a search's path. */
export function faultCountsOf({ faults }: KeySearch): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { kind } of faults) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return counts;
}

/** Allows a search only the faults of `path`, and one fewer of the kind `reduced`. */
function limitedTo(path: KeySearch, reduced?: string) {
  const counts = [...faultCountsOf(path)].map(([kind, count]) => [kind, count - Number(kind === reduced)] as const);
  const { faults: budgeted } = path.model.moves.context.silent;
  return {
    faults: new Map(counts.filter(([kind, count]) => count > 0 && budgeted.has(kind))),
    hasUnlimitedSilence: false,
  };
}

/** The caller has already tried the key without any fault. */
export function withFewestFaults(accepted: KeySearch, slack: number): KeySearch {
  let best = accepted;
  for (const kind of faultCountsOf(accepted).keys())
    for (let round = 0; round < maxRepeats && best.faults.length > 1; round++) {
      const fewer = best.repeat({ ...limitedTo(best, kind), slack });
      if (!fewer.isAccepted || fewer.faults.length >= best.faults.length) break;
      best = fewer;
    }
  return best;
}

/** Allows the orders that agree with the times and with the lines of each file. */
const withinLogOrder = (order: EventOrder): Freedom => ({
  slack: order.hasTies || !order.isSortedValid ? 0 : asSorted,
  keepsLines: true,
});

/**
 * Returns an accepted search with no more faults, whose order agrees with the times and with the lines of each file.
 */
function withoutReordering(accepted: KeySearch): KeySearch | undefined {
  if (!accepted.firstMoved) return accepted;
  const { order, faults } = accepted;
  if (faults.length === 0 && !order.hasTies) return undefined;
  const inOrder = accepted.repeat({ ...(faults.length > 0 && limitedTo(accepted)), ...withinLogOrder(order) });
  return inOrder.isAccepted ? inOrder : undefined;
}

/** Returns the smallest lag that is found to explain an accepted key. Lags up to `enough` are not told apart. */
export function smallestLag(accepted: KeySearch, enough = 0): number {
  const faults = accepted.faults.length > 0 && limitedTo(accepted);
  let lag = accepted.overtaking;
  for (let round = 0; round < maxRepeats && lag > enough; round++) {
    const tighter = accepted.repeat({ ...faults, slack: Math.max(0, lag - lagPrecision) });
    if (!tighter.isAccepted) break;
    lag = tighter.overtaking;
  }
  return Math.ceil(lag / lagPrecision) / (1 / lagPrecision);
}
