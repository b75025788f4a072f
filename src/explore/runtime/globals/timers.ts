/** Routes every way of setting a timer to the running node's virtual timers. */

import { promisify } from "node:util";
import { immediate } from "../step/steps.ts";
import { VirtualTimer } from "../step/virtual-timers.ts";
import { type Realm, userRealm } from "../values/realm.ts";
import type { Invocation, Patches, Substitute } from "./patches.ts";
import { realNextTick, realQueueMicrotask } from "./real-functions.ts";
import { throttle } from "./throttle.ts";

interface WaitOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

type Delay = number | typeof immediate;

const maxDelay = 2 ** 31 - 1;

/** As in Node, a delay that is too large counts as 1 ms. One below 1 ms is reported as 0. */
function delayOf(given: unknown): number {
  const delay = Math.trunc(Number(given));
  return delay > maxDelay ? 1 : delay >= 1 ? delay : 0;
}

function start({ activity }: Invocation, callback: unknown, delay: Delay, given: unknown[] = [], repeats = false) {
  if (typeof callback !== "function")
    throw Object.assign(new (userRealm().TypeError)('The "callback" argument must be of type function'), {
      code: "ERR_INVALID_ARG_TYPE",
    });
  return activity.requireNode("sets a timer").timers.create({
    callback:
      given.length === 0
        ? (callback as () => void)
        : function (this: unknown) {
            callback.apply(this, given);
          },
    ...(delay === immediate ? { delay: 0, task: immediate } : { delay }),
    repeats,
  });
}

function clear({ activity, original }: Invocation, timer: unknown): void {
  const isNumber = typeof timer === "number" || typeof timer === "string";
  const virtual = isNumber ? activity.node?.timers.bySerial(Number(timer)) : timer;
  if (virtual instanceof VirtualTimer) virtual.close();
  else if (adopted.has(timer as object)) adopted.get(timer as object)!.close();
  else original();
}

/** Real timers that a node has started through a function that was not hooked, and the virtual ones that replace them. */
export const adopted = new WeakMap<object, VirtualTimer>();

const callbackTimers: Readonly<Record<string, Substitute>> = {
  setTimeout: (invocation, callback, delay, ...given) => start(invocation, callback, delayOf(delay), given),
  setInterval: (invocation, callback, delay, ...given) => start(invocation, callback, delayOf(delay) || 1, given, true),
  setImmediate: (invocation, callback, ...given) => start(invocation, callback, immediate, given),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

const abortError = ({ reason }: AbortSignal): Error =>
  Object.assign(new (userRealm().Error)("The operation was aborted", { cause: reason }), {
    name: "AbortError",
    code: "ABORT_ERR",
  });

function waitFor(invocation: Invocation, delay: Delay, value?: unknown, { signal, ref }: WaitOptions = {}) {
  return new (userRealm().Promise)((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const abort = () => {
      timer.close();
      reject(abortError(signal!));
    };
    const end = () => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    };
    const timer = start(invocation, end, delay);
    if (ref === false) timer.unref();
    signal?.addEventListener("abort", abort, { once: true });
  });
}

const wait = (invocation: Invocation, delay: unknown, value?: unknown, options?: WaitOptions) =>
  waitFor(invocation, delayOf(delay), value, options);
const waitForImmediate: Substitute = (invocation, value, options) => waitFor(invocation, immediate, value, options);

async function* ticks(invocation: Invocation, delay: unknown, value: unknown, { signal, ref }: WaitOptions = {}) {
  if (signal?.aborted) throw abortError(signal);
  let due = 0;
  let wake = () => {};
  const tick = () => {
    due++;
    wake();
  };
  const timer = start(invocation, tick, delayOf(delay) || 1, [], true);
  if (ref === false) timer.unref();
  const abort = () => {
    timer.close();
    wake();
  };
  signal?.addEventListener("abort", abort, { once: true });
  try {
    while (!signal?.aborted) {
      if (due === 0) await new Promise<void>((resolve) => (wake = resolve));
      for (; due > 0; due--) yield value;
    }
    throw abortError(signal);
  } finally {
    timer.close();
    signal?.removeEventListener("abort", abort);
  }
}

function timeoutSignal(invocation: Invocation, delay: unknown): AbortSignal {
  const controller = new AbortController();
  const abort = () => controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
  start(invocation, abort, delayOf(delay)).unref();
  return controller.signal;
}

/** Fake timers would hold these callbacks back. */
const nextTick: Substitute = (_, callback, ...given) => realNextTick(callback, ...given);
const microtask: Substitute = (_, callback) => realQueueMicrotask(callback);

export function hookTimers(patches: Patches, realm: Realm): void {
  // A fake timer function calls its clock, so this also covers one that a module has kept.
  const { clock } = realm.setTimeout as { clock?: object };
  patches.hookAll(clock, { ...callbackTimers, nextTick, queueMicrotask: microtask });
  if (clock) {
    patches.hook(realm.setTimeout, promisify.custom, wait);
    patches.hook(realm.setImmediate, promisify.custom, waitForImmediate);
  }
  if (realm.process.nextTick !== realNextTick) patches.hook(realm.process, "nextTick", nextTick);
  patches.hookAll(realm, callbackTimers);
  patches.hookAll(process.getBuiltinModule("node:timers"), callbackTimers);
  const promises = process.getBuiltinModule("node:timers/promises");
  patches.hookAll(promises, {
    setTimeout: wait,
    setImmediate: waitForImmediate,
    setInterval: ticks,
  });
  patches.hook(promises.scheduler, "wait", (invocation, delay, options) => wait(invocation, delay, undefined, options));
  patches.hook(realm.AbortSignal, "timeout", timeoutSignal);
  patches.hookAll(process.getBuiltinModule("node:util"), { throttle });
}
