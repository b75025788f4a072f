/**
 * Finds the user's line for each statement. A pool or a command queue writes a statement when that line is no longer on the
 * stack. But the line has created a promise, and the answer to the statement settles it. This captures a stack for every
 * promise, so it is used only for the run that a trace shows.
 */
import { promiseHooks } from "node:v8";
import { type CallSite, packageOf } from "../../../interception/index.ts";
import { callerSite } from "../errors/source-lines.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";

function userLine(): CallSite | undefined {
  const site = outsideActivity(callerSite);
  return site.file !== undefined && packageOf(site.file) === undefined ? site : undefined;
}

export class StatementLines {
  /** The pending promises that a line of the user's has caused, oldest first. */
  readonly #pending = new Map<object, CallSite>();

  /** The best guess for a statement that is being written. */
  current(): CallSite {
    return userLine() ?? [...this.#pending.values()].at(-1) ?? outsideActivity(callerSite);
  }

  /** Watches a step until the result is called. If the step answers a statement, its `site` is corrected. */
  watch(site: CallSite | undefined): () => void {
    const older = new Set(site && this.#pending.keys());
    return promiseHooks.createHook({
      init: (promise) => {
        const line = currentActivity() && userLine();
        if (line) this.#pending.set(promise, line);
      },
      settled: (promise) => {
        if (older.has(promise)) {
          Object.assign(site!, this.#pending.get(promise));
          older.clear();
        }
        this.#pending.delete(promise);
      },
    }) as () => void;
  }
}
