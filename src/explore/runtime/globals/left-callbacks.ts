/**
 * Gives an owner to the functions that a step leaves in an emitter or a queue of the test. Their caller does not pass on
 * the async context in which they were added.
 */
import { EventEmitter } from "node:events";
import { types } from "node:util";
import { NodeError } from "../errors/node-error.ts";
import { callerFile, isUserFile } from "../errors/source-lines.ts";
import { attempt, isInActivity } from "../step/activity.ts";
import { absorbStrayError, enterOwner, type Owner, ownerNamed } from "../step/owners.ts";
import type { AnyFunction, Patches, Substitute } from "./patches.ts";

/** The original of each function that has an owner. */
const originals = new WeakMap<object, AnyFunction>();

/** A direct call must not seem to succeed. An emitter or a package must go on, since it also serves the test. */
const isCalledByUser = (): boolean => isUserFile(callerFile());

export function owned<Value>(callback: Value, owner: Owner): Value {
  if (typeof callback !== "function" || originals.has(callback)) return callback;
  const wrapper = new Proxy(callback, {
    // An emitter finds the listener to remove by this property.
    get: (target, key) => (key === "listener" ? target : Reflect.get(target, key)),
    apply(target, self, given) {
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

/** An entry in one of the lists of Node's `EventTarget`. It compares `listener`, and calls `callback`. */
interface TargetListener {
  readonly next?: TargetListener;
  readonly listener?: unknown;
  callback?: unknown;
}

const eventsKey = Object.getOwnPropertySymbols(new EventTarget()).find(({ description }) => description === "kEvents");

/** Gives an owner to a listener that an `EventTarget` has. */
export function ownListener(target: object, event: unknown, listener: unknown, owner: Owner): void {
  const first: TargetListener | undefined = eventsKey && Reflect.get(target, eventsKey)?.get(String(event));
  for (let entry = first; entry; entry = entry.next)
    if (entry.listener === listener) entry.callback = owned(entry.callback, owner);
}

export function hookListeners(patches: Patches, shared: SharedObjects): void {
  const add: Substitute = ({ activity, self, original }, event: unknown, listener?: { listener?: AnyFunction }) => {
    if (!shared.has(self)) return original();
    // `once` passes its own wrapper of a listener that already has an owner.
    const inner = listener?.listener && originals.get(listener.listener);
    if (!inner) return original([event, owned(listener, activity.owner)]);
    listener.listener = inner;
    originals.set(listener, inner);
    return original();
  };
  for (const key of ["on", "addListener", "prependListener", "once", "prependOnceListener"])
    patches.hook(EventEmitter.prototype, key, add);
  // The garbage collector has no async context, and never guarantees to call back.
  patches.hook(FinalizationRegistry.prototype, "register", () => {});
}

type Queue = unknown[] | Set<unknown>;

const isQueue = (value: unknown): value is Queue =>
  !types.isProxy(value) && (Array.isArray(value) || types.isSet(value));

const sizeOf = (queue: Queue): number => (Array.isArray(queue) ? queue.length : queue.size);

/** The objects that nodes can reach outside themselves. */
export class SharedObjects {
  readonly #all: ReadonlySet<unknown>;
  readonly #queues: readonly Queue[];

  constructor(all: readonly unknown[]) {
    this.#all = new Set(all);
    this.#queues = all.filter(isQueue);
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
