/** The round times at which an idle timer is still fired, because a cron job or a delayed job may wait for one of them. */
import { dateAt } from "../runtime/index.ts";

const units = [10_000, 60_000, 300_000, 900_000, 3_600_000];

/** How long timers are followed after the last work. */
export const horizon = units.at(-1)!;

const nextMultiple = (now: number, unit: number): number => now + unit - (dateAt(now) % unit);

export const checkpointsAfter = (now: number): number[] => units.map((unit) => nextMultiple(now, unit));

/** The gaps grow with `idleMs`, which must be below the horizon. */
export const nextCheckpoint = (now: number, idleMs: number): number =>
  nextMultiple(now, units.find((unit) => unit > idleMs)!);
