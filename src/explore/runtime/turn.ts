/**
 * Runs synchronous work at a point where the microtask queue can be drained: in a tick of its own. A node's step then runs to
 * its end within one call, no other code comes in between, and a watchdog can stop an endless loop.
 *
 * Draining with `await` would need only public functions, but other code's microtasks would run with the virtual
 * globals. `process._tickCallback` is undocumented, so `self-test.ts` reports a change in Node before the first search.
 */
import { executionAsyncResource } from "node:async_hooks";
import { Script } from "node:vm";
import { Inspector, withoutNodeWarning } from "../../instrumentation/interception/index.ts";
import { atSite, NodeError } from "./errors/node-error.ts";
import { realNextTick, yieldToEventLoop } from "./globals/real-functions.ts";
import { type Attempt, attempt, currentActivity, resumeActivity } from "./step/activity.ts";

const workKey = "lockstep.turn";
let script: Script | undefined;
let isInTurn = false;
/** The exception with which a terminated turn ends. `Runtime` keeps it from the process's listeners. */
export const terminatedTurn: object = new Error("Lockstep has stopped an endless loop");

/** Runs all ticks and microtasks, and reports unhandled rejections. Node has no other synchronous way to do so. */
const runNextTicks = (): void => (process as unknown as { _tickCallback(): void })._tickCallback();

export function drainMicrotasks(): void {
  if (!isInTurn) throw new Error("a node can only run inside a turn");
  runNextTicks();
}

/** `timeout` is in milliseconds of real time. Without one, nothing stops the work. */
export function runTurn<Result>(work: () => Result, timeout: number | undefined): Promise<Result> {
  return new Promise((resolve, reject) => {
    realNextTick(() => {
      withoutNodeWarning(runNextTicks);
      const { prepareStackTrace, stackTraceLimit } = Error;
      isInTurn = true;
      const outcome = withoutNodeWarning(() => watched(work, timeout));
      isInTurn = false;
      if (outcome) return outcome.ok ? resolve(outcome.value) : reject(outcome.error);
      // The work may have been terminated while it was capturing a stack.
      Object.assign(Error, { prepareStackTrace, stackTraceLimit });
      leaveAsyncHooks();
      resumeActivity();
      const error = endlessLoop(timeout!);
      currentActivity()?.end();
      void yieldToEventLoop().then(() => reject(error));
      // Termination leaves Node's stack of async contexts unbalanced, which is fatal. Only an uncaught exception resets it.
      throw terminatedTurn;
    });
  });
}

/** Undefined if the work was terminated. */
function watched<Result>(work: () => Result, timeout: number | undefined): Attempt<Result> | undefined {
  const key = Symbol.for(workKey);
  // With this name, the script is never taken for the user's code in a stack.
  script ??= new Script(`globalThis[Symbol.for("${workKey}")]()`, { filename: "node:lockstep" });
  Object.defineProperty(globalThis, key, { value: () => attempt(work), configurable: true });
  try {
    return script.runInThisContext({ timeout });
  } catch {
    return undefined;
  } finally {
    Reflect.deleteProperty(globalThis, key);
  }
}

/**
 * Node postpones enabling and disabling async hooks while one of them runs. Work that is terminated inside a hook never
 * leaves it, which would break every `AsyncLocalStorage` of the process.
 */
function leaveAsyncHooks(): void {
  const inspector = Inspector.open();
  for (const { object } of inspector?.internalsOf(executionAsyncResource).scopes ?? [])
    if (object.active_hooks) Object.assign(object.active_hooks, { call_depth: 0 });
  inspector?.close();
}

function endlessLoop(timeout: number): NodeError {
  const activity = currentActivity();
  if (activity?.refusal) return activity.refusal;
  const { who = "the code", busySite, cause } = activity ?? {};
  return new NodeError(
    "endless",
    `${who} was still running ${timeout / 1000} s after ${cause?.() ?? "it was called"}` +
      `${busySite?.file ? `, in a loop${atSite(busySite)}` : ""}. ` +
      "A loop must await a call or a timer, since nothing else happens until the code does.",
    busySite,
  );
}
