/**
 * Gives an owner to the functions that a step leaves in an emitter or a queue of the test. Their caller does not pass on
 * the async context in which they were added.
 */
import { EventEmitter } from "node:events";
import { types } from "node:util";
import { NodeError } from "../errors/node-error.ts";
import { attempt, isInActivity } from "../step/activity.ts";
import { absorbStrayError, enterOwner, type Owner, ownerNamed } from "../step/owners.ts";
import type { AnyFunction, Patches, Substitute } from "./patches.ts";

/** The original of each function that `owned` has returned. */
const originals = new WeakMap<object, AnyFunction>();

function owned<Value>(callback: Value, owner: Owner): Value {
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
      if (!(result.error instanceof NodeError)) throw result.error;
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

/** `isShared` tells whether nodes can reach an object outside themselves. */
export function hookListeners(patches: Patches, isShared: (value: unknown) => boolean): void {
  const add: Substitute = ({ activity, self, original }, event: unknown, listener?: { listener?: AnyFunction }) => {
    if (!isShared(self)) return original();
    // `once` passes its own wrapper of a listener that already has an owner.
    const inner = listener?.listener && originals.get(listener.listener);
    if (!inner) return original([event, owned(listener, activity.owner)]);
    listener.listener = inner;
    return original();
  };
  for (const key of ["on", "addListener", "prependListener", "once", "prependOnceListener"])
    patches.hook(EventEmitter.prototype, key, add);
  // The garbage collector has no async context, and never guarantees to call back.
  patches.hook(FinalizationRegistry.prototype, "register", () => {});
}

export type Queue = unknown[] | Set<unknown>;

export const isQueue = (value: unknown): value is Queue =>
  !types.isProxy(value) && (Array.isArray(value) || types.isSet(value));

const sizeOf = (queue: Queue): number => (Array.isArray(queue) ? queue.length : queue.size);

/** Runs steps, and then gives an owner to the functions that they have appended to `queues`, alone or in an object. */
export function watchingQueues<Result>(queues: readonly Queue[], steps: () => Result): Result {
  const sizes = queues.map(sizeOf);
  try {
    return steps();
  } finally {
    for (const [at, queue] of queues.entries()) if (sizeOf(queue) > sizes[at]!) ownEntries(queue, sizes[at]!);
  }
}

function ownEntries(queue: Queue, start: number): void {
  const owner = ownerNamed("a node");
  for (const [at, entry] of [...queue].slice(start).entries()) {
    if (typeof entry === "function") {
      if (Array.isArray(queue)) Reflect.set(queue, start + at, owned(entry, owner));
      else if (queue.delete(entry)) queue.add(owned(entry, owner));
    } else if (Object(entry) === entry && !types.isProxy(entry) && !ArrayBuffer.isView(entry))
      for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(entry)))
        if (typeof value === "function") Reflect.set(entry as object, key, owned(value, owner));
  }
}
