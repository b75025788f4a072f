/**
 * Tells a lost reply from a call that the system cannot answer, as in a deadlock. Only a fault explains an unknown
 * outcome. Without one, the calls are made again on new systems, and they fail if they keep ending in that way.
 * After a fault, the driver checks that the system answers again.
 */
import type { Call } from "./calls.ts";
import type { FailedRun, RunListener } from "./driver.ts";
import { hasFault } from "./faults.ts";

/** The entry of `accept` that allows such outcomes. */
export const unknownOutcomeRule = "unknown-outcome";

/**
 * The outcome must be unknown in `hits` repetitions. They end after `misses` others, and each hit allows `missesPerHit`
 * more. An overlap whose calls each lose one reply in 20 then hardly ever fails, and one that deadlocks every second
 * time mostly does.
 */
const limits = { hits: 24, misses: 2, missesPerHit: 2 };

/** Returns the listener for one run that fails at an unknown outcome before any fault, from the step `first` on. */
export function failsAtUnknown(first = 1): RunListener {
  let [steps, isExplained] = [0, false];
  return ({ candidates }, last) => {
    if (!last) return undefined;
    isExplained ||= hasFault(last);
    const fails = ++steps >= first && !isExplained && last.made.some(({ isUnknown }) => isUnknown);
    return fails ? { kind: "unknown", candidate: candidates[0]! } : undefined;
  };
}

/** Repeats the calls whose last one had an unknown outcome. A repetition may also fail in another way. */
export async function repeatUnknown(
  calls: readonly Call[],
  replay: (calls: readonly Call[], listener: RunListener) => Promise<FailedRun | undefined>,
): Promise<FailedRun | undefined> {
  for (let [hits, misses] = [0, 0]; misses < limits.misses + hits * limits.missesPerHit; ) {
    const failed = await replay(calls, failsAtUnknown(calls.length));
    if (failed && (failed.cause.kind !== "unknown" || failed.stopError || ++hits === limits.hits)) return failed;
    if (!failed) misses++;
    // Without a shorter run in between, a proxy that drops every 200th reply would hit each repetition of 200 calls.
    const other = failed && (await replay(calls.slice(0, 1), () => undefined));
    if (other) return other;
  }
  return undefined;
}
