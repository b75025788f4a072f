/** The functions of the event loop that Lockstep needs for itself, even while a test has fake timers on. */
import { MessageChannel } from "node:worker_threads";

/** The fake timers of vitest and Jest keep the original of each function on their clock. */
const unfaked = <Fn>(fn: Fn, name: string): Fn => (fn as { clock?: Record<string, Fn> }).clock?.[`_${name}`] ?? fn;

export const realNextTick: typeof process.nextTick = unfaked(process.nextTick, "nextTick");
export const realQueueMicrotask: typeof queueMicrotask = unfaked(queueMicrotask, "queueMicrotask");
const { uptime } = process;

/** Runs after the pending promise callbacks, in which drivers attach their listeners and queue further requests. */
export const soon = (run: () => void): void => realQueueMicrotask(() => realNextTick(run));

/** Returns a monotonic time in milliseconds. */
export const realNow = (): number => uptime() * 1000;

/** Resolves in a later turn of the event loop, without using a timer. */
export function yieldToEventLoop(): Promise<void> {
  const { port1 } = new MessageChannel();
  return new Promise((resolve) => port1.once("close", () => resolve()).close());
}
