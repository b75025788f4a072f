/** Replaces functions with hooks that act only while user code runs. */

import { PropertyPatches } from "../../../instrumentation/interception/index.ts";
import { type Activity, currentActivity } from "../step/activity.ts";

export type AnyFunction = (...given: never[]) => unknown;

export interface Invocation {
  readonly activity: Activity;
  readonly self: unknown;
  /** Calls the original with the same arguments, or with others. */
  readonly original: (given?: readonly unknown[]) => unknown;
  /** Set if the function is called with `new`. */
  readonly isNew: boolean;
}

export type Substitute = (invocation: Invocation, ...given: never[]) => unknown;

const hooks = new WeakSet<AnyFunction>();

export const isHook = (fn: AnyFunction): boolean => hooks.has(fn);

/** A hook forwards to the original while no user code runs, so one that a module has kept stays harmless. */
export function hookOf(original: AnyFunction, substitute: Substitute): AnyFunction {
  if (hooks.has(original)) return original;
  const hook = new Proxy(original, {
    apply(target, self, given) {
      const activity = currentActivity();
      if (!activity) return Reflect.apply(target, self, given);
      const original = (other: readonly unknown[] = given) => Reflect.apply(target, self, other);
      return substitute({ activity, self, original, isNew: false }, ...(given as never[]));
    },
    construct(target, given, newTarget) {
      const activity = currentActivity();
      const original = (other: readonly unknown[] = given) => Reflect.construct(target, other, newTarget);
      if (!activity) return original();
      return substitute({ activity, self: undefined, original, isNew: true }, ...(given as never[]));
    },
  });
  hooks.add(hook);
  return hook;
}

export class Patches extends PropertyPatches {
  /** One hook for each original, so that `date.constructor === Date` and the like stay true. */
  readonly #hooks = new Map<unknown, AnyFunction>();

  /** Does nothing if `owner` has no such function. */
  hook(owner: object | undefined, key: string | symbol, substitute: Substitute): void {
    const original: unknown = owner && Reflect.get(owner, key);
    if (typeof original !== "function") return;
    const hook = this.#hooks.get(original) ?? hookOf(original as AnyFunction, substitute);
    this.#hooks.set(original, hook);
    if (hook !== original) this.replace(owner!, key, hook);
  }

  hookAll(owner: object | undefined, substitutes: Readonly<Record<string, Substitute>>): void {
    for (const [key, substitute] of Object.entries(substitutes)) this.hook(owner, key, substitute);
  }
}
