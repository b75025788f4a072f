/** The round times at which an idle timer is still fired, because a cron job or a delayed job may wait for one of them. */
import { dateAt } from "../runtime/index.ts";
import { zoneOffsetAt } from "../stores/index.ts";

const units = [10_000, 60_000, 300_000, 900_000, 3_600_000];

/** How long timers are followed after the last work. */
export const horizon = units.at(-1)!;

/** The gaps grow with `idleMs`, which must be below the horizon. If rounds are cheap, they grow only to a minute. */
export function nextCheckpoint(now: number, idleMs: number, isCheap: boolean): number {
  const unit = Math.min(units.find((one) => one > idleMs)!, isCheap ? 60_000 : horizon);
  // In India, the local hour begins half an hour after that of UTC. Code may wait for either.
  return now + unit - Math.max(dateAt(now) % unit, (dateAt(now) + zoneOffsetAt(now)) % unit);
}
