/**
 * Gives an owner to the functions that a step leaves in an emitter or a queue of the test. Their caller does not pass on
 * the async context in which they were added.
 */
import { types } from "node:util";
import { NodeError } from "../errors/node-error.ts";
import { callerFile, isUserFile } from "../errors/source-lines.ts";
import { attempt, isInActivity } from "../step/activity.ts";
import { absorbStrayError, enterOwner, type Owner, ownerNamed } from "../step/owners.ts";
import type { AnyFunction } from "./patches.ts";

/** The original of each function that has an owner. */
const originals = new WeakMap<object, AnyFunction>();

/** A direct call must not seem to succeed. An emitter or a package must go on, since it also serves the test. */
const isCalledByUser = (): boolean => isUserFile(callerFile());

export const originalOf = (callback: unknown): AnyFunction | undefined => originals.get(callback as object);

/** `check` precedes each call. */
export function owned<Value>(callback: Value, owner: Owner, check?: () => void): Value {
  if (typeof callback !== "function" || originals.has(callback)) return callback;
  const wrapper = new Proxy(callback, {
    // An emitter finds the listener to remove by this property.
    get: (target, key) => (key === "listener" ? target : Reflect.get(target, key)),
    apply(target, self, given) {
      check?.();
      if (isInActivity()) return Reflect.apply(target, self, given);
      const previous = enterOwner(owner);
      const result = attempt(() => Reflect.apply(target, self, given));
      enterOwner(previous);
      if (result.ok) return result.value;
      if (!(result.error instanceof NodeError) || isCalledByUser()) throw result.error;
      return absorbStrayError(owner, result.error);
    },
  });
  originals.set(wrapper, callback as unknown as AnyFunction);
  return wrapper;
}

type Queue = unknown[] | Set<unknown>;

const isQueue = (value: unknown): value is Queue =>
  !types.isProxy(value) && (Array.isArray(value) || types.isSet(value));

const sizeOf = (queue: Queue): number => (Array.isArray(queue) ? queue.length : queue.size);

/** The objects that nodes can reach outside themselves. */
export class SharedObjects {
  readonly #all = new Set<unknown>();
  readonly #queues: Queue[] = [];

  add(values: readonly unknown[]): void {
    for (const value of values)
      if (this.#all.size < this.#all.add(value).size && isQueue(value)) this.#queues.push(value);
  }

  has(value: unknown): boolean {
    return this.#all.has(value);
  }

  /** Runs steps, and then gives an owner to the functions and jobs that they have appended to an array or a set. */
  watching<Result>(steps: () => Result): Result {
    const sizes = this.#queues.map(sizeOf);
    try {
      return steps();
    } finally {
      for (const [at, queue] of this.#queues.entries()) if (sizeOf(queue) > sizes[at]!) this.#own(queue, sizes[at]!);
    }
  }

  #own(queue: Queue, start: number): void {
    const owner = ownerNamed("a node");
    for (const [at, entry] of [...queue].slice(start).entries())
      if (typeof entry !== "function") {
        if (Object(entry) === entry && !this.has(entry)) ownJob(entry as object, owner);
      } else if (Array.isArray(queue)) Reflect.set(queue, start + at, owned(entry, owner));
      else if (queue.delete(entry)) queue.add(owned(entry, owner));
  }
}

const functionsOf = (object: object): (readonly [string, unknown])[] =>
  Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([key, { value }]) =>
    typeof value === "function" && key !== "constructor" ? [[key, value] as const] : [],
  );

/** A job is an object with a callback. The methods of its class count too: a query of pg is sent by its `submit`. */
function ownJob(job: object, owner: Owner): void {
  const callbacks = types.isProxy(job) || ArrayBuffer.isView(job) ? [] : functionsOf(job);
  if (callbacks.length === 0) return;
  const prototype: object | null = Object.getPrototypeOf(job);
  const methods = prototype && Object.getPrototypeOf(prototype) ? functionsOf(prototype) : [];
  for (const [key, fn] of [...methods, ...callbacks])
    Reflect.defineProperty(job, key, { value: owned(fn, owner), writable: true, configurable: true });
}
