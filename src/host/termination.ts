/**
 * Turns SIGTERM into an interrupt, so that a command still writes its reports. A handler runs only between tasks, and `vm`
 * can stop busy code only for SIGINT. So a thread also receives SIGTERM, and stops the main thread if that stays busy.
 * It does the same for Ctrl-C while a user's module loads, which happens outside `vm`.
 */

import { Worker } from "node:worker_threads";
import { graceMilliseconds } from "../base/support/index.ts";
import type { CheckerEnvironment } from "../checker/driver/index.ts";
import { exitCodes } from "../output/report/index.ts";
import { exitAfterVerdict, terminateMainThread, type withDeadline } from "./deadline.ts";
import { addressSpaceLimit } from "./kernel-limits.ts";

/** The functions of the host through which work is stopped. */
export interface Stoppable extends Pick<CheckerEnvironment, "onInterrupt" | "cancellable"> {
  readonly withDeadline?: typeof withDeadline;
}

/** What a shell reports for a process that SIGTERM ended. */
const terminatedExitCode = 143;
const tickMilliseconds = 100;
/** The ticks without a turn of the event loop after which work is stopped. Other work may end without a report. */
const patience = { stoppable: 10, other: 80 };
/** Indexes into the memory that the threads share. */
const slot = { isStopped: 0, isTerminated: 1, busyTicks: 2, isCancellable: 3, isLoading: 4, sigint: 5 };
/** The states of the thread's handler for SIGINT. */
const sigint = { off: 0, wanted: 1, on: 2, unwanted: 3 };
const releaseMilliseconds = 5000;

/** Node has no public way to receive a signal in a thread. */
const watchdog = `
  const { workerData: state, parentPort } = require("node:worker_threads");
  const { Signal } = require("internal/test/binding").internalBinding("signal_wrap");
  const { SIGINT, SIGTERM } = require("node:os").constants.signals;
  function tick() {
    const isLoading = state[${slot.isLoading}], isCancellable = state[${slot.isCancellable}];
    const ticks = Atomics.add(state, ${slot.busyTicks}, 1) + 1;
    if (ticks % (isLoading || isCancellable ? ${patience.stoppable} : ${patience.other}) !== 0) return;
    if (!isLoading || isCancellable) process.kill(process.pid, "SIGINT");
    else if (ticks < ${patience.other}) { ${terminateMainThread()} }
    else process.kill(process.pid, "SIGKILL"); // The module is blocked in a system call.
  }
  let ticking;
  const [termination, interrupt] = [new Signal(), new Signal()];
  termination.onsignal = interrupt.onsignal = (signal) => {
    if (signal === SIGTERM) Atomics.store(state, ${slot.isTerminated}, 1);
    Atomics.store(state, ${slot.isStopped}, 1);
    ticking ??= setInterval(tick, ${tickMilliseconds});
  };
  termination.start(SIGTERM);
  parentPort.on("message", () => {
    const before = Atomics.compareExchange(state, ${slot.sigint}, ${sigint.wanted}, ${sigint.on});
    if (before === ${sigint.wanted}) interrupt.start(SIGINT);
    if (before !== ${sigint.unwanted}) return;
    interrupt.stop();
    Atomics.compareExchange(state, ${slot.sigint}, ${sigint.unwanted}, ${sigint.off});
    Atomics.notify(state, ${slot.sigint});
  });`;

/**
 * Passes SIGINT to `handler` and to the thread, until the returned function is called. That must happen before cancellable
 * work: `vm` takes over the signal, and Node restores its handlers only if no thread has kept one.
 */
function receiveInterrupts(worker: Worker, state: Int32Array, handler: () => void): () => void {
  process.on("SIGINT", handler);
  Atomics.store(state, slot.sigint, sigint.wanted);
  worker.postMessage(undefined);
  return () => {
    if (Atomics.exchange(state, slot.sigint, sigint.unwanted) === sigint.on) {
      worker.postMessage(undefined);
      Atomics.wait(state, slot.sigint, sigint.unwanted, releaseMilliseconds);
    }
    process.off("SIGINT", handler);
  };
}

/** Without the thread, SIGTERM takes effect when the current task ends. */
function startWatchdog(workerData: Int32Array): Worker | undefined {
  try {
    // Under `ulimit -v`, V8 aborts the process if a new thread does not fit.
    if (addressSpaceLimit() !== undefined) return undefined;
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
  const state = new Int32Array(new SharedArrayBuffer(4 * Object.keys(slot).length));
  const handlers = new Set<() => void>();
  const timers: NodeJS.Timeout[] = [];
  let worker: Worker | undefined;
  let abandonLoading = () => {};
  const abandoned = new Promise<{ readonly ended: "interrupted" }>((resolve) => {
    abandonLoading = () => resolve({ ended: "interrupted" });
  });
  const stop = () => {
    state[slot.isStopped] = 1;
    timers.push(setInterval(() => Atomics.store(state, slot.busyTicks, 0), tickMilliseconds).unref());
    timers.push(setTimeout(abandonLoading, graceMilliseconds));
    for (const handler of handlers) handler();
  };
  const terminate = () => {
    state[slot.isTerminated] = 1;
    stop();
  };
  // A pending signal does not keep the process alive once its only task has been stopped.
  const onIdle = () => state[slot.isStopped] && stop();
  const listen = () => {
    process.on("SIGTERM", terminate).once("beforeExit", onIdle);
    worker = startWatchdog(state);
  };
  let releaseInterrupts: (() => void) | undefined;
  /** Receives Ctrl-C while a module loads and nothing else handles it. */
  const routeInterrupts = () => {
    releaseInterrupts?.();
    const isUnhandled = state[slot.isLoading] && !state[slot.isCancellable] && handlers.size === 0;
    releaseInterrupts = worker && isUnhandled ? receiveInterrupts(worker, state, stop) : undefined;
  };
  /** Sets a flag, and returns a function that restores it. */
  const enter = (flag: number) => {
    const before = Atomics.exchange(state, flag, 1);
    routeInterrupts();
    return () => {
      Atomics.store(state, flag, before);
      routeInterrupts();
    };
  };
  if (delay === 0) listen();
  else timers.push(setTimeout(listen, delay).unref());
  try {
    return await work({
      onInterrupt(handler) {
        if (state[slot.isStopped]) handler();
        handlers.add(handler);
        const unsubscribe = given.onInterrupt(handler);
        routeInterrupts();
        return () => {
          handlers.delete(handler);
          routeInterrupts();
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
    if (state[slot.isStopped]) exitAfterVerdict();
    // After one SIGTERM the handler stays, so that a second cannot cut off the output.
    if (state[slot.isTerminated]) exitAsTerminated();
    else process.off("SIGTERM", terminate);
  }
}

function exitAsTerminated(): void {
  process.once("exit", () => {
    if (process.exitCode === exitCodes.interrupted) process.exitCode = terminatedExitCode;
  });
}
