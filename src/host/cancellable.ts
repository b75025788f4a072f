/**
 * Cancels synchronous work. While JavaScript is busy, timers and signal handlers do not run, but Node's `vm` can
 * terminate a script on a timeout or SIGINT, even inside WebAssembly. So the work runs as such a script.
 */

import { Script } from "node:vm";
import type { CancellableResult } from "../base/support/index.ts";
import { isError } from "../base/support/index.ts";
import { holdWatchdog, takeInterrupt } from "./interrupts.ts";

const name = Symbol.for("lockstep.cancellable");
const script = new Script(`globalThis[Symbol.for("lockstep.cancellable")]()`);

const reasons: Readonly<Record<string, "time" | "interrupted">> = {
  ERR_SCRIPT_EXECUTION_TIMEOUT: "time",
  ERR_SCRIPT_EXECUTION_INTERRUPTED: "interrupted",
};

/**
 * Runs `work` until it returns, `milliseconds` elapse, or the user interrupts it. The library passes
 * `breakOnSigint: false` and leaves signals to its caller.
 *
 * Scripts take no arguments, so `work` is passed through a global property. It is read at once, which allows nested
 * calls.
 */
export function cancellable<T>(work: () => T, milliseconds?: number, breakOnSigint = true): CancellableResult<T> {
  if (breakOnSigint) holdWatchdog();
  // The end of the script would clear a signal that is pending at its start.
  const run = (): CancellableResult<T> =>
    breakOnSigint && takeInterrupt() ? { ended: "interrupted" } : { value: work() };
  Object.defineProperty(globalThis, name, { value: run, configurable: true });
  const timeout =
    milliseconds === undefined ? {} : { timeout: Math.min(2 ** 31 - 1, Math.ceil(Math.max(1, milliseconds))) };
  try {
    return script.runInThisContext({ ...timeout, breakOnSigint });
  } catch (error) {
    const ended = isError(error) && "code" in error ? reasons[String(error.code)] : undefined;
    if (ended === undefined) throw error;
    return { ended };
  }
}
