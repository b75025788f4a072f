/**
 * Schedules the completion of asynchronous file operations. Each is a task, so the search decides when it completes. The
 * reads of a whole folder would have too many orders, so the operations of a step that starts many share one task.
 */
import { AsyncResource } from "node:async_hooks";
import { cached } from "../../../base/support/index.ts";
import { realNextTick } from "../globals/real-functions.ts";
import type { Activity } from "../step/activity.ts";
import type { DiskSnapshot } from "../step/disk-snapshot.ts";
import type { VirtualTimer } from "../step/virtual-timers.ts";

/** Up to this many operations of one step complete in every order. */
const maxSeparateTasks = 3;

interface StartedOperations {
  readonly completions: (() => void)[];
  readonly tasks: VirtualTimer[];
  isBatch: boolean;
}

const startedBySteps = new WeakMap<Activity, StartedOperations>();

/** `isScan` says that a package reads while its node starts, as a plugin loader does. Even two such reads share a task. */
export function startFileTask(activity: Activity, disk: DiskSnapshot, isScan: boolean, complete: () => void): void {
  const { timers } = activity.requireNode("uses a file asynchronously");
  const started = cached(startedBySteps, activity, () => ({ completions: [], tasks: [], isBatch: false }));
  const { completions, tasks } = started;
  const start = (callback: () => void) => tasks.push(timers.create({ callback, delay: 0, repeats: false, task: "fs" }));
  completions.push(AsyncResource.bind(complete, "VirtualTimer"));
  if (started.isBatch) return;
  if (completions.length <= (isScan ? 1 : maxSeparateTasks)) return void start(complete);
  started.isBatch = true;
  disk.assumptions.add("file operations that one step starts in bulk complete together, in the order of their calls");
  for (const task of tasks) task.close();
  start(() => completeInOrder(completions));
}

/** A tick that a promise callback queues runs after all other promise callbacks, as the next real completion would. */
function completeInOrder(completions: (() => void)[]): void {
  if (completions.length > 1) void Promise.resolve().then(() => realNextTick(completeInOrder, completions));
  completions.shift()!();
}
