/**
 * A time limit for asynchronous work that `cancellable` cannot cover, such as loading a user's module: its top-level
 * code runs in a later microtask, outside any script. If that code never returns, no timer fires, so a thread
 * terminates it through the inspector.
 */
import timers from "node:timers";
import { Worker } from "node:worker_threads";
import { type CancellableResult, graceMilliseconds } from "../base/support/index.ts";

/** If the main thread's timer is this late, the thread is busy. */
const overdueMilliseconds = 250;
const maxTimeout = 2 ** 31 - 1;

/**
 * A terminated callback leaves its id on Node's stack of async contexts, for which Node would abort the process. Its
 * recovery from a handled exception clears that stack.
 */
const clearAsyncContexts = `if (!process.hasUncaughtExceptionCaptureCallback()) {
  process.setUncaughtExceptionCaptureCallback(() => {});
  process._fatalException(new Error("terminated"));
  process.setUncaughtExceptionCaptureCallback(null);
}`;

/**
 * Statements for an unref'ed thread, which end the task that the main thread is running. The thread then stays alive,
 * because Node aborts the process if it exits while the main thread is closing its session. `then` is a
 * statement to run afterwards.
 */
export const terminateMainThread = (then = ""): string => `
  const session = new (require("node:inspector").Session)();
  setInterval(() => {}, 1000);
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: ${JSON.stringify(clearAsyncContexts)} });
  session.post("Runtime.terminateExecution", () => { session.disconnect(); ${then} });`;

/** `state[0]` becomes 1 when the main thread has given up waiting, or the work is done. */
const watchdog = `
  const { state, deadline } = require("node:worker_threads").workerData;
  if (Atomics.wait(state, 0, 0, Math.max(0, deadline - Date.now())) === "timed-out") {
    ${terminateMainThread()}
  }`;

export async function withDeadline<T>(work: () => Promise<T>, milliseconds: number): Promise<CancellableResult<T>> {
  if (milliseconds === Infinity) return { value: await work() };
  const wait = Math.min(maxTimeout, Math.max(0, milliseconds) + graceMilliseconds);
  const state = new Int32Array(new SharedArrayBuffer(4));
  const workerData = { state, deadline: Date.now() + wait + overdueMilliseconds };
  // If this build of Node has no inspector, only work that awaits can be abandoned.
  new Worker(watchdog, { eval: true, execArgv: [], workerData }).on("error", () => {}).unref();
  const release = () => {
    Atomics.store(state, 0, 1);
    Atomics.notify(state, 0);
  };
  let timer: NodeJS.Timeout | undefined;
  const timeUp = new Promise<CancellableResult<T>>((resolve) => {
    timer = setTimeout(() => {
      release();
      exitAfterVerdict();
      resolve({ ended: "time" });
    }, wait);
  });
  try {
    return await Promise.race([work().then((value) => ({ value })), timeUp]);
  } finally {
    release();
    clearTimeout(timer);
  }
}

/** A definition may install a fake clock when it is imported. */
const { setInterval } = timers;

/** Abandoned work may hold timers or sockets that would keep the process alive. */
export function exitAfterVerdict(): void {
  setInterval(() => {
    if (process.exitCode !== undefined && process.stdout.writableLength === 0) process.exit();
  }, 100).unref();
}
