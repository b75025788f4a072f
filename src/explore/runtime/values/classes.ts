/** Names the classes of encoded errors and instances, so that a copy has the class of its original. */
import { createHash } from "node:crypto";
import { cached } from "../../../base/support/index.ts";
import { sourceOf } from "../../../instrumentation/javascript/index.ts";

const keys = new WeakMap<object, string>();
const prototypes = new Map<string, object>();

/** The names of the classes of which the current search has copied an instance. */
export const copiedClasses = new Set<string>();

/** Returns `Name@hash`. The hash is that of the source text, so a class that each replay defines again keeps its key. */
export const keyOfClass = (prototype: object): string =>
  cached(keys, prototype, () => {
    const made: unknown = prototype.constructor;
    if (typeof made !== "function") return "Object@";
    const hash = createHash("sha256").update(sourceOf(made)).digest("hex");
    return `${made.name}@${hash.slice(0, 8)}`;
  });

/** Like `keyOfClass`, and remembers the class for decoding. */
export function classKey(prototype: object): string {
  const key = keyOfClass(prototype);
  prototypes.set(key, prototype);
  copiedClasses.add(classNameOf(key));
  return key;
}

/** Undefined if this process has not encoded a value of that class. */
export const prototypeOf = (key: string): object | undefined => prototypes.get(key);

export const classNameOf = (key: string): string => key.replace(/@\w*$/, "");

export const errorClasses = [
  "Error",
  "AggregateError",
  "EvalError",
  "RangeError",
  "ReferenceError",
  "SyntaxError",
  "TypeError",
  "URIError",
] as const;

/** Whether a prototype is that of plain objects, in any realm. */
export const isPlainPrototype = (prototype: object | null): boolean =>
  prototype === null || (Object.getPrototypeOf(prototype) === null && prototype.constructor?.name === "Object");
