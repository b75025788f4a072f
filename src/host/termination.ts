/**
 * Turns SIGTERM into an interrupt, so that a command still writes its reports. A handler runs only between tasks, and `vm`
 * can stop busy code only for SIGINT. So a thread also receives SIGTERM, and stops the main thread if that stays busy.
 */

import { existsSync, readFileSync } from "node:fs";
import { Worker } from "node:worker_threads";
import type { CheckerEnvironment } from "../checker/driver/index.ts";
import { exitCodes } from "../output/report/index.ts";
import { exitAfterVerdict, graceMilliseconds, terminateMainThread, type withDeadline } from "./deadline.ts";

/** The functions of the host through which work is stopped. */
export interface Stoppable extends Pick<CheckerEnvironment, "onInterrupt" | "cancellable"> {
  readonly withDeadline?: typeof withDeadline;
}

/** What a shell reports for a process that SIGTERM ended. */
const terminatedExitCode = 143;
const limitsFile = "/proc/self/limits";
const tickMilliseconds = 100;
/** The ticks without a turn of the event loop after which work is stopped. Other work may end without a report. */
const patience = { stoppable: 10, other: 80 };
/** Indexes into the memory that the threads share. */
const slot = { isTerminated: 0, busyTicks: 1, isCancellable: 2, isLoading: 3 };

/** Node has no public way to receive a signal in a thread. */
const watchdog = `
  const state = require("node:worker_threads").workerData;
  const signal = new (require("internal/test/binding").internalBinding("signal_wrap").Signal)();
  function tick() {
    const isLoading = state[${slot.isLoading}], isCancellable = state[${slot.isCancellable}];
    const patience = isLoading || isCancellable ? ${patience.stoppable} : ${patience.other};
    if (Atomics.add(state, ${slot.busyTicks}, 1) < patience) return;
    Atomics.store(state, ${slot.busyTicks}, 0);
    if (isLoading && !isCancellable) { ${terminateMainThread} }
    else process.kill(process.pid, "SIGINT");
  }
  signal.onsignal = () => {
    signal.onsignal = () => {};
    Atomics.store(state, ${slot.isTerminated}, 1);
    setInterval(tick, ${tickMilliseconds});
  };
  signal.start(require("node:os").constants.signals.SIGTERM);`;

/** Without the thread, SIGTERM takes effect when the current task ends. */
function startWatchdog(workerData: Int32Array): Worker | undefined {
  try {
    // Under `ulimit -v`, V8 aborts the process if a new thread does not fit.
    if (existsSync(limitsFile) && /^Max address space +\d/m.test(readFileSync(limitsFile, "utf8"))) return undefined;
    const options = { eval: true, env: {}, execArgv: ["--expose-internals", "--no-warnings"], workerData };
    const worker = new Worker(watchdog, options).on("error", () => {});
    worker.unref();
    return worker;
  } catch {
    return undefined;
  }
}

/**
 * Runs `work` with functions for which SIGTERM is an interrupt. It also reaches handlers that are added later. During the
 * first `delay` milliseconds it still ends the process, which saves a short run the cost of the thread.
 */
export async function withTermination<T>(
  given: Stoppable,
  delay: number,
  work: (stoppable: Stoppable) => Promise<T>,
): Promise<T> {
  const state = new Int32Array(new SharedArrayBuffer(16));
  const handlers = new Set<() => void>();
  const timers: NodeJS.Timeout[] = [];
  let worker: Worker | undefined;
  let abandonLoading = () => {};
  const abandoned = new Promise<{ readonly ended: "interrupted" }>((resolve) => {
    abandonLoading = () => resolve({ ended: "interrupted" });
  });
  const terminate = () => {
    state[slot.isTerminated] = 1;
    timers.push(setInterval(() => Atomics.store(state, slot.busyTicks, 0), tickMilliseconds).unref());
    timers.push(setTimeout(abandonLoading, graceMilliseconds));
    for (const handler of handlers) handler();
  };
  // A pending signal does not keep the process alive once its only task has been stopped.
  const onIdle = () => state[slot.isTerminated] && terminate();
  const listen = () => {
    process.on("SIGTERM", terminate).once("beforeExit", onIdle);
    worker = startWatchdog(state);
  };
  /** Sets a flag, and returns a function that restores it. */
  const enter = (flag: number) => {
    const before = Atomics.exchange(state, flag, 1);
    return () => Atomics.store(state, flag, before);
  };
  if (delay === 0) listen();
  else timers.push(setTimeout(listen, delay).unref());
  try {
    return await work({
      onInterrupt(handler) {
        if (state[slot.isTerminated]) handler();
        handlers.add(handler);
        const unsubscribe = given.onInterrupt(handler);
        return () => {
          handlers.delete(handler);
          unsubscribe();
        };
      },
      cancellable(step, milliseconds) {
        const leave = enter(slot.isCancellable);
        try {
          return given.cancellable(step, milliseconds);
        } finally {
          leave();
        }
      },
      withDeadline(load, milliseconds) {
        const leave = enter(slot.isLoading);
        const loaded = given.withDeadline?.(load, milliseconds) ?? load().then((value) => ({ value }));
        return Promise.race([loaded, abandoned]).finally(leave);
      },
    });
  } finally {
    for (const timer of timers) clearTimeout(timer);
    process.off("beforeExit", onIdle);
    void worker?.terminate();
    // After one SIGTERM the handler stays, so that a second cannot cut off the output.
    if (state[slot.isTerminated]) exitAsTerminated();
    else process.off("SIGTERM", terminate);
  }
}

function exitAsTerminated(): void {
  exitAfterVerdict();
  process.once("exit", () => {
    if (process.exitCode === exitCodes.interrupted) process.exitCode = terminatedExitCode;
  });
}
