/**
 * Receives Ctrl-C. Around each cancellable script, `vm` removes the process's SIGINT listeners and starts a watchdog. A
 * signal in between is lost, or kills the process. So from the first script on, that watchdog is kept running, as in
 * Node's REPL, and is polled for the signals that arrive outside a script.
 */
import timers from "node:timers";

/** Starts and stops are counted. A stop returns whether a signal is pending, and clears it. */
interface Watchdog {
  startSigintWatchdog(): boolean;
  stopSigintWatchdog(): boolean;
  watchdogHasPendingSigint(): boolean;
}

/** `explore` replaces these later. */
const { setInterval, clearInterval } = timers;
const pollMilliseconds = 20;

const handlers = new Set<() => void>();
let held: { readonly watchdog: Watchdog; readonly timer: NodeJS.Timeout } | undefined;

function dispatch(): void {
  for (const handler of [...handlers]) handler();
}

/** Calls `handler` on Ctrl-C, until the returned function is called. */
export function onInterrupt(handler: () => void): () => void {
  if (handlers.size === 0) process.on("SIGINT", dispatch);
  handlers.add(handler);
  return () => {
    if (!handlers.delete(handler) || handlers.size > 0) return;
    release();
    process.off("SIGINT", dispatch);
  };
}

/** Keeps the watchdog running until the last handler is removed, unless other code listens for SIGINT. */
export function holdWatchdog(): void {
  if (held || handlers.size === 0 || process.listenerCount("SIGINT") > 1) return;
  const watchdog = findWatchdog();
  if (!watchdog) return;
  process.off("SIGINT", dispatch);
  watchdog.startSigintWatchdog();
  held = { watchdog, timer: setInterval(() => takeInterrupt() && dispatch(), pollMilliseconds).unref() };
  (process as NodeJS.EventEmitter).prependListener("newListener", releaseForListener);
}

/** Returns whether a signal has arrived outside a script since the last call. */
export function takeInterrupt(): boolean {
  if (!held?.watchdog.watchdogHasPendingSigint()) return false;
  held.watchdog.startSigintWatchdog();
  return held.watchdog.stopSigintWatchdog();
}

function releaseForListener(event: string | symbol): void {
  if (event === "SIGINT") release();
}

function release(): void {
  if (!held) return;
  clearInterval(held.timer);
  process.off("newListener", releaseForListener);
  const isPending = held.watchdog.stopSigintWatchdog();
  held = undefined;
  process.on("SIGINT", dispatch);
  if (isPending) dispatch();
}

/** Undefined in other runtimes, and under Node's permission model. */
function findWatchdog(): Watchdog | undefined {
  try {
    const binding = (process as unknown as { binding(name: string): Partial<Watchdog> }).binding("contextify");
    return binding.watchdogHasPendingSigint && (binding as Watchdog);
  } catch {
    return undefined;
  }
}

/**
 * Calls `handler` on SIGINT or SIGTERM, and puts off the end of the process until the returned function is called. It is
 * for a library call that has to clean up.
 */
export function deferSignals(handler: () => void): () => void {
  let fatal: NodeJS.Signals | undefined;
  const listener = (signal: NodeJS.Signals): void => {
    if (process.listeners(signal).every((one) => deferring.has(one))) fatal = signal;
    handler();
  };
  deferring.add(listener);
  process.on("SIGINT", listener).on("SIGTERM", listener);
  return () => {
    process.off("SIGINT", listener).off("SIGTERM", listener);
    if (fatal) process.kill(process.pid, fatal);
  };
}

const deferring = new WeakSet<object>();
