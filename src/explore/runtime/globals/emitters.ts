/** Finds the listeners that a step adds to an emitter, an event target or a diagnostics channel that outlives its instance. */
import type { AsyncHook } from "node:async_hooks";
import { channel } from "node:diagnostics_channel";
import { EventEmitter } from "node:events";
import { Readable } from "node:stream";
import { isMainThread, parentPort } from "node:worker_threads";
import { cached } from "../../../base/support/index.ts";
import { type Activity, currentActivity } from "../step/activity.ts";
import { platformListenerRefusal } from "./async-resources.ts";
import { originalOf, owned, type SharedObjects } from "./left-callbacks.ts";
import type { AnyFunction, Patches, Substitute } from "./patches.ts";

type Listener = AnyFunction & { listener?: AnyFunction };

/** The fields of Node's `EventEmitter`. Its methods would emit `newListener` and `removeListener`. */
interface Emitter {
  readonly _events: Record<string | symbol, Listener | Listener[] | undefined>;
  _eventsCount: number;
}

const listenersOf = ({ _events }: Emitter, event: string): Listener[] => [_events[event] ?? []].flat();

function setListeners(emitter: Emitter, event: string, listeners: Listener[]): void {
  emitter._eventsCount += Math.sign(listeners.length) - Math.sign(listenersOf(emitter, event).length);
  if (listeners.length === 0) delete emitter._events[event];
  else emitter._events[event] = listeners.length > 1 ? listeners : listeners[0];
}

/** An entry in one of the lists of Node's `EventTarget`. It compares `listener`, and calls `callback`. */
interface TargetEntry {
  readonly next?: TargetEntry;
  readonly listener?: unknown;
  readonly capture?: boolean;
  callback?: unknown;
}

const eventsKey = Object.getOwnPropertySymbols(new EventTarget()).find(({ description }) => description === "kEvents");

function entryOf(target: object, event: string, listener: unknown, capture: unknown): TargetEntry | undefined {
  let entry: TargetEntry | undefined = eventsKey && Reflect.get(target, eventsKey)?.get(String(event))?.next;
  while (entry && (entry.listener !== listener || entry.capture !== Boolean(capture))) entry = entry.next;
  return entry;
}

/** Stands for an emitter in the state of an instance, which must not include the emitter's own data. */
const ids = new WeakMap<object, number>();
let idCount = 0;
const idOf = (emitter: unknown): number => cached(ids, emitter as object, () => ++idCount);

const otherNodeAdvice =
  "The nodes share the emitter, so the search cannot control the event. Send it through a store, or call a method of that node.";

/** Returns the function to attach in place of a listener. The step of another node must not run it. */
function guarded<Value>(listener: Value, { owner, node }: Activity): Value {
  return owned(listener, owner, () => {
    const running = currentActivity();
    if (node && running?.node && running.node !== node)
      throw running.refuse("nondeterminism", `emits an event to a listener of ${owner.who}`, otherNodeAdvice);
  });
}

/** Returns a test for the emitters of Node's own modules. `process` has its own hooks. */
function processEmitterFilter(): (value: unknown) => boolean {
  const agents = (["node:http", "node:https"] as const).map((name) => process.getBuiltinModule(name).globalAgent);
  const cluster = process.getBuiltinModule("node:cluster") as { readonly worker?: object };
  const all = new Set<unknown>([cluster, cluster.worker, ...agents, parentPort, performance]);
  for (const stream of [process.stdout, process.stderr, isMainThread || process.stdin]) all.add(stream);
  // In the main thread, reading `process.stdin` would open it.
  return (value) => all.has(value) || (value instanceof Readable && Reflect.get(value, "fd") === 0);
}

export function hookEmitters(patches: Patches, shared: SharedObjects): void {
  const isProcessEmitter = processEmitterFilter();
  const isOuter = (value: unknown) => shared.has(value) || isProcessEmitter(value);
  const addListener =
    (key: string): Substitute =>
    ({ activity, self, original }, event: string, given: Listener) => {
      if (typeof given !== "function" || !isOuter(self)) return original();
      // `once` passes its own wrapper of a listener that already has an owner.
      const inner = originalOf(given.listener);
      if (inner) given.listener = inner;
      const listener = inner ? given : guarded(given, activity);
      const result = original([event, listener]);
      const emitter = self as Emitter;
      if (/once/i.test(key)) return result;
      activity.node?.process.addOuterListener({
        isOfProcess: isProcessEmitter(self),
        state: [idOf(self), event, key, Boolean(inner), inner ?? given],
        attach() {
          const others = listenersOf(emitter, event);
          setListeners(emitter, event, key === "prependListener" ? [listener, ...others] : [...others, listener]);
        },
        detach() {
          const all = listenersOf(emitter, event);
          const at = all.indexOf(listener);
          if (at >= 0) setListeners(emitter, event, all.toSpliced(at, 1));
          return at >= 0;
        },
      });
      return result;
    };
  for (const key of ["on", "addListener", "prependListener", "once", "prependOnceListener"])
    patches.hook(EventEmitter.prototype, key, addListener(key));
  hookEventTargets(patches, isOuter, isProcessEmitter);
  // A controller creates its signal on first use, so the traversal of shared objects has not seen it.
  patches.interceptReads(AbortController.prototype, "signal", (signal, controller) => {
    if (shared.has(controller)) shared.add([signal]);
    return signal;
  });
  hookChannels(patches);
  patches.hook(process.getBuiltinModule("node:async_hooks"), "createHook", createAsyncHook);
}

type Filter = (value: unknown) => boolean;

function hookEventTargets(patches: Patches, isOuter: Filter, isProcessEmitter: Filter): void {
  const { MessagePort } = process.getBuiltinModule("node:worker_threads");
  const add: Substitute = ({ activity, self, original }, event: string, listener: EventListener, given: unknown) => {
    if (event === "close" && self instanceof MessagePort)
      throw platformListenerRefusal(activity, "listens for the `close` event of a `MessagePort`");
    if (!isOuter(self)) return original();
    const target = self as EventTarget;
    // The first call has subscribed to the option `signal`.
    const options = {
      ...(Object(given) === given ? (given as object) : { capture: Boolean(given) }),
      signal: undefined,
    };
    const find = () => entryOf(target, event, listener, Reflect.get(options, "capture"));
    if (find()) return original();
    const guard = (entry = find()) => entry && Object.assign(entry, { callback: guarded(entry.callback, activity) });
    original();
    // All values of a property such as `onabort` use one listener, which has the latest as its `handler`.
    if (!guard() || "handler" in listener) return;
    activity.node?.process.addOuterListener({
      isOfProcess: isProcessEmitter(self),
      state: [idOf(self), event, Reflect.get(options, "once"), listener],
      attach() {
        original([event, listener, options]);
        guard();
      },
      detach() {
        const isAttached = find() !== undefined;
        target.removeEventListener(event, listener, options as EventListenerOptions);
        return isAttached;
      },
    });
  };
  patches.hook(EventTarget.prototype, "addEventListener", add);
}

/** A channel gets another prototype with its first subscriber, and every way to subscribe calls a method of that one. */
function hookChannels(patches: Patches): void {
  const [probe, ignore] = [channel(Symbol("lockstep")), () => {}];
  probe.subscribe(ignore);
  const active: object = Object.getPrototypeOf(probe);
  probe.unsubscribe(ignore);
  for (const [add, remove] of Object.entries({ subscribe: "unsubscribe", bindStore: "unbindStore" }))
    patches.hook(active, add, ({ activity, self, original }, ...given: unknown[]) => {
      original();
      const call = (key: string) => Reflect.apply(Reflect.get(self as object, key), self, given);
      activity.node?.process.addOuterListener({
        isOfProcess: true,
        state: [idOf(self), ...given],
        attach: () => call(add),
        detach: () => call(remove) as boolean,
      });
    });
}

/** An async hook listens to the whole process. */
const createAsyncHook: Substitute = ({ activity, original }, callbacks: object) => {
  const hook = original() as AsyncHook;
  const [enable, disable] = [hook.enable.bind(hook), hook.disable.bind(hook)];
  let isEnabled = false;
  const setting = (value: boolean) => () => {
    isEnabled = value;
    return value ? enable() : disable();
  };
  activity.node?.process.addOuterListener({
    isOfProcess: true,
    state: [callbacks, hook],
    attach: () => isEnabled && enable(),
    detach: () => Boolean(disable()),
  });
  return Object.assign(hook, { enable: setting(true), disable: setting(false) });
};
