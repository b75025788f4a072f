/** Lets an imitation of Node's I/O wait briefly (see `step/short-waits.ts`). */
import { currentActivity } from "../step/activity.ts";
import type { Schedule } from "../step/short-waits.ts";
import { soon } from "./real-functions.ts";

/**
 * Calls `callback` after a wait in which Node would run other events. `schedule` decides when, if the wait ends within the
 * step. Returns whether it is slow instead. `task` names it in traces and in the labels of saved failures.
 */
export function shortWait(task: string, callback: () => void, schedule: Schedule = soon): boolean {
  const waits = currentActivity()?.shortWaits;
  if (waits) return waits.start(task, callback, schedule);
  schedule(callback);
  return false;
}

/** Like `shortWait`, but calls `callback` at once unless the wait is slow. */
export const waitIfSlow = (task: string, callback: () => void): boolean => shortWait(task, callback, (run) => run());
