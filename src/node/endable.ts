/**
 * Ends work that lets nothing else happen: while JavaScript is busy, no timer fires and no signal is heard. Node's `vm` can
 * end a script after some time and when the user interrupts, also in the middle of WebAssembly: the work is such a script.
 */
import { Script } from "node:vm";
import type { Done } from "../checker/checker/index.ts";

const name = Symbol.for("lockstep.endable");
const script = new Script(`globalThis[Symbol.for("lockstep.endable")]()`);

const reasons: Readonly<Record<string, "time" | "interrupted">> = {
  ERR_SCRIPT_EXECUTION_TIMEOUT: "time",
  ERR_SCRIPT_EXECUTION_INTERRUPTED: "interrupted",
};

/**
 * While the script runs, the process' own handlers of SIGINT are away, and a signal that waits for them is lost: so what takes
 * long belongs inside, and little stands between two pieces of such work.
 *
 * A library leaves signals to its program: without `breakOnSigint`, only time ends the work.
 *
 * Scripts have no arguments: the work is handed over as a property, and taken at once, so that one may
 * be inside another.
 */
export function endable<T>(work: () => T, milliseconds?: number, breakOnSigint = true): Done<T> {
  Object.defineProperty(globalThis, name, { value: work, configurable: true });
  const timeout =
    milliseconds === undefined ? {} : { timeout: Math.min(2 ** 31 - 1, Math.ceil(Math.max(1, milliseconds))) };
  try {
    return { value: script.runInThisContext({ ...timeout, breakOnSigint }) as T };
  } catch (error) {
    const ended = error instanceof Error && "code" in error ? reasons[String(error.code)] : undefined;
    if (ended === undefined) throw error;
    return { ended };
  }
}
