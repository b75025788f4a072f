/**
 * Recognizes built-in objects from any realm. Jest runs each test file in a realm with its own `Map`, `Error` and so on,
 * and Lockstep runs outside it, so `instanceof Map` is false for a test's map. Use these predicates for every value that
 * can come from a user.
 */
import { cached } from "./cached.ts";

/** The name that `Object.prototype.toString` gives a value, such as `Object`, `Response` or `Generator`. */
export const tagOf = (value: unknown): string => Object.prototype.toString.call(value).slice("[object ".length, -1);

export const isError = (value: unknown): value is Error => value instanceof Error || foreignClassOf(value) === "Error";

export const isNativeMap = (value: unknown): value is Map<unknown, unknown> =>
  value instanceof Map || foreignClassOf(value) === "Map";

export const isNativeSet = (value: unknown): value is Set<unknown> =>
  value instanceof Set || foreignClassOf(value) === "Set";

export const isPromise = (value: unknown): value is Promise<unknown> =>
  value instanceof Promise || foreignClassOf(value) === "Promise";

/** Fake timers replace the class `Date`, so this goes by the tag. */
export const isDate = (value: unknown): value is Date => typeof value === "object" && tagOf(value) === "Date";

export const isUrl = (value: unknown): value is URL => tagOf(value) === "URL";

/** A `Buffer` is one too. */
export const isUint8Array = (value: unknown): value is Uint8Array =>
  ArrayBuffer.isView(value) && tagOf(value) === "Uint8Array";

/** Whether a value is an object literal, or an object without a prototype. */
export function isPlainObject(value: unknown): value is { readonly [name: string]: unknown } {
  if (typeof value !== "object" || value === null) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

const classNames = new WeakMap<object, string>();

/**
 * For an object of another realm, the name of the built-in class that it extends, if any. The tag would not do: a
 * subclass can change it, as Prisma's errors do, and `Object.create(Error.prototype)` has the tag `Object`.
 */
function foreignClassOf(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null || value instanceof Object) return undefined;
  // The last prototype before the realm's `Object.prototype`.
  let base: object | undefined;
  for (let next = Object.getPrototypeOf(value); next && Object.getPrototypeOf(next); next = Object.getPrototypeOf(next))
    base = next;
  return base && cached(classNames, base, () => builtInName(base.constructor));
}

/** Is empty for a user's own class, even one that is named `Map`. */
const builtInName = (type: unknown): string =>
  typeof type === "function" && /\[native code\]\s*\}$/.test(Function.prototype.toString.call(type)) ? type.name : "";
