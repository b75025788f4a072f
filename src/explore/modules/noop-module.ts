/** The stand-in `"noop"`: a module in which every property, call and instance is again such a value. */
import { promisify } from "node:util";
import { currentActivity, heldValues } from "../runtime/index.ts";

/** The methods whose last argument, if it is a function, is taken to be a callback for their completion. */
const completingMethods = /^(?:send\w*|verify|publish|upload|connect|close|end)$/;

/** Calls back in a step of its own, so that other requests can run meanwhile, as they would during the real work. */
export function completeLater(callback: () => void): void {
  const timers = currentActivity()?.node?.timers;
  if (timers) timers.create({ callback, delay: 0, repeats: false, task: "stand-in" });
  else queueMicrotask(callback);
}

const laterResult = (): Promise<object> => new Promise((resolve) => completeLater(() => resolve(noop)));

/** What the language and Node look up on any value. It can be awaited and converted to text, and is an empty list. */
const fixedProperties: Readonly<Record<string | symbol, unknown>> = {
  then: undefined,
  __esModule: true,
  toJSON: () => null,
  [Symbol.toPrimitive]: () => "",
  [Symbol.iterator]: () => [].values(),
  [promisify.custom]: laterResult,
};

/** Returns a value that ignores assignments, and so has no state. `exportOf` may provide some of its properties. */
export function noopWith(
  exportOf: (name: string | symbol) => unknown,
  onCall?: (given: readonly unknown[]) => void,
): object {
  // A bound class can be constructed, and has no fixed `prototype` that the proxy would have to report.
  const value: object = new Proxy(class {}.bind(null), {
    get(_, key) {
      if (key === "prototype") return {};
      const otherwise = typeof key === "symbol" ? undefined : completingMethods.test(key) ? completingMethod : noop;
      return exportOf(key) ?? (Object.hasOwn(fixedProperties, key) ? fixedProperties[key] : otherwise);
    },
    set: () => true,
    apply(_target, _self, given) {
      onCall?.(given);
      return isDecoration(given) ? undefined : callResult;
    },
    construct: (_target, _given, subclass) => (subclass === value ? noop : Object.create(subclass.prototype)),
  });
  heldValues.set(value, () => []);
  return value;
}

/** Whether these are the arguments of a decorator, whose result would replace the user's class or method. */
function isDecoration([target, context, ...rest]: readonly unknown[]): boolean {
  if (Object.hasOwn(Object(context), "addInitializer")) return true;
  const isClass = Object.getOwnPropertyDescriptor(Object(target), "prototype")?.writable === false;
  return rest.length === 1 ? isClass || Object.hasOwn(Object(target), "constructor") : isClass && context === undefined;
}

export const noop: object = noopWith(() => undefined);

const completingMethod: object = noopWith(
  () => undefined,
  (given) => {
    const callback = given.at(-1);
    if (typeof callback === "function" && !heldValues.has(callback)) completeLater(() => callback(null, noop));
  },
);

/** A call may be asynchronous, so its result also works as a promise, as in `send().then(…)`. */
const callResult: object = noopWith((key) =>
  key === "then" || key === "catch" || key === "finally"
    ? (...given: unknown[]) => Reflect.apply(Promise.prototype[key], laterResult(), given)
    : undefined,
);
