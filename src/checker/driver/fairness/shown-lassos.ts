/** Chooses the lassos that a report shows. The property is already decided, so reaching a limit only ends the choice. */

import type { Trace } from "../../counterexample/index.ts";
import { type Lasso, type LassoSearch, withFewestFaults } from "../../search/index.ts";
import { limitOf } from "../request/stopped.ts";

type TraceOf = (lasso: Lasso) => Trace;

/** Returns the trace of the counterexample `found`, or of one with fewer faults. */
export async function clearestCounterexample(
  found: Lasso,
  search: LassoSearch,
  traceOf: TraceOf,
): Promise<{ readonly trace: Trace; readonly hasShorterPrefix?: true }> {
  const { cancellable } = search.watch;
  const trace = cancellable(() => traceOf(found));
  const clearer = await withinLimits(async () => {
    const lasso = await withFewestFaults(found, search);
    if (lasso === found) return undefined;
    const isLonger = lasso.prefix.length > found.prefix.length;
    return { trace: cancellable(() => traceOf(lasso)), ...(isLonger && { hasShorterPrefix: true as const }) };
  });
  return clearer ?? { trace };
}

const withinLimits = <T>(work: () => Promise<T>): Promise<T | undefined> =>
  work().catch((error: unknown) => {
    if (limitOf(error) === undefined) throw error;
    return undefined;
  });
