/**
 * Refuses a node that waits for work from before the search, as in `ready.then(() => db.insert(row))`, where `ready` is a
 * module's pending promise. The callback would run outside the search, and no async resource would announce it.
 */
import { inspect, types } from "node:util";
import v8 from "node:v8";
import { currentActivity, outsideActivity } from "../step/activity.ts";

const isPending = (value: unknown): boolean =>
  types.isPromise(value) &&
  /^[^{]*\{\s*<pending>/.test(inspect(value, { depth: 0, customInspect: false, colors: false }));

/** `shared` holds the objects that nodes can reach outside themselves. Returns a function that ends the watch. */
export function watchOutsidePromises(shared: readonly unknown[]): (() => void) | undefined {
  const pending = new Set(shared.filter(isPending));
  if (pending.size === 0) return undefined;
  return v8.promiseHooks.onInit((_, parent) => {
    if (pending.has(parent) && outsideActivity(() => isPending(parent)))
      currentActivity()?.refuse(
        "io",
        "waits for a promise that was created before the search",
        "The search cannot control when it settles. Await it before the search, or get its module with the node's `load`.",
      );
  }) as () => void;
}
