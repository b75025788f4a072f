/**
 * The global object of the user's code. Jest runs each test file in a context of its own, with other constructors than
 * Lockstep's, and `instanceof Map` must hold there for a value that a node receives.
 */

export type Realm = typeof globalThis;

let current: Realm = globalThis;

export const userRealm = (): Realm => current;

export function setUserRealm(realm: Realm): void {
  current = realm;
}

/** The global object of the context in which a function was created. */
export function realmOf(fn: object): Realm {
  if (fn instanceof Object) return globalThis;
  let root: object = fn;
  for (let next = Object.getPrototypeOf(root); next; next = Object.getPrototypeOf(root)) root = next;
  const createFunction = root.constructor?.constructor as FunctionConstructor | undefined;
  return createFunction ? createFunction("return globalThis")() : globalThis;
}

/** Under fake timers, `new Date` makes an instance of a subclass that names the real class as its `constructor`. */
export function withoutFakeClass(date: Date): Date {
  const isFake = Object.hasOwn(date, "constructor") && Object.getPrototypeOf(date) === current.Date.prototype;
  return isFake ? new (date.constructor as DateConstructor)(date.getTime()) : date;
}
