/**
 * Makes the asynchronous work of a native add-on, such as a bcrypt hash, a task of the node.
 *
 * Nothing declares which functions of an add-on are asynchronous. So a function runs as usual until one call starts native
 * work or returns a promise. The result of that call is discarded, and the function runs in `AddonThread` from then on.
 */

import { createRequire } from "node:module";
import { basename } from "node:path";
import { types } from "node:util";
import { isUint8Array } from "../../../base/support/index.ts";
import { packageOf } from "../../../instrumentation/interception/index.ts";
import { type Attempt, attempt, outsideActivity } from "../step/activity.ts";
import { standInAdvice } from "../step/stand-in-advice.ts";
import type { AddonResult, AddonThread } from "./addon-thread.ts";
import { type AnyFunction, hookOf, type Invocation, type Patches, type Substitute } from "./patches.ts";
import { settleLater, startTask } from "./thread-pool.ts";

/** That of the current search. A shared package may keep its hooks from an earlier one. */
let thread: AddonThread | undefined;
/** As `FILE NAME`. */
const asynchronousFunctions = new Set<string>();

/** Calls the real function. Undefined if it has turned out to be asynchronous, in which case its callbacks do nothing. */
function callSynchronous({ activity, original }: Invocation, given: readonly unknown[]): Attempt<unknown> | undefined {
  let isAsynchronous = false;
  const outer = activity.onNativeWork;
  const apply = (callback: AnyFunction, self: unknown, args: unknown[]) => {
    if (isAsynchronous) return undefined;
    // Work that a synchronous callback starts is not this function's.
    const own = activity.onNativeWork;
    activity.onNativeWork = undefined;
    try {
      return Reflect.apply(callback, self, args);
    } finally {
      activity.onNativeWork = own;
    }
  };
  activity.onNativeWork = () => (isAsynchronous = true);
  const result = attempt(() =>
    original(given.map((one) => (typeof one === "function" ? new Proxy(one, { apply }) : one))),
  );
  activity.onNativeWork = outer;
  if (result.ok && types.isPromise(result.value)) {
    result.value.catch(() => {});
    isAsynchronous = true;
  }
  return isAsynchronous ? undefined : result;
}

function restored({ value, code }: AddonResult["values"][number]): unknown {
  if (isUint8Array(value)) return Buffer.from(value);
  return code === undefined ? value : Object.assign(value as Error, { code });
}

const substituteFor =
  (file: string, name: string): Substitute =>
  (invocation, ...given: unknown[]) => {
    const { activity, isNew, original } = invocation;
    if (isNew) return original();
    const direct = asynchronousFunctions.has(`${file} ${name}`) ? undefined : callSynchronous(invocation, given);
    if (direct?.ok) return direct.value;
    if (direct) throw direct.error;
    asynchronousFunctions.add(`${file} ${name}`);
    const task = `${packageOf(file)?.replace(/-(?:linux|darwin|win32)-.*/, "") ?? basename(file, ".node")}.${name}`;
    const callback = typeof given.at(-1) === "function" ? (given.pop() as (...values: unknown[]) => void) : undefined;
    const reply = outsideActivity(() =>
      thread!.call(activity, { file, name, given, hasCallback: callback !== undefined }),
    );
    if (typeof reply === "string")
      throw activity.refuse(
        "io",
        `calls the native function \`${task}\``,
        `The search cannot control its work, because ${reply}. ${standInAdvice(activity)}`,
      );
    const values = reply.values.map(restored);
    const [value] = values;
    if (reply.kind === "returns") return value;
    if (reply.kind === "throws") throw value;
    if (reply.kind === "calls back") return startTask(activity, task, () => callback!(...values));
    return settleLater(activity, task, reply.kind === "fulfils" ? { ok: true, value } : { ok: false, error: value });
  };

/** A copy of an add-on's exports, in which the functions are hooked. Those of the original are often read-only. */
export function hookedAddon(file: string, exports: unknown): unknown {
  if (typeof exports !== "object" || !exports) return exports;
  const members = Object.getOwnPropertyDescriptors(exports);
  for (const [name, member] of Object.entries(members))
    if (typeof member.value === "function") member.value = hookOf(member.value, substituteFor(file, name));
  return Object.create(Object.getPrototypeOf(exports), members);
}

/** Hooks the add-ons that were loaded before the search. */
export function hookAddons(patches: Patches, current: AddonThread): void {
  thread = current;
  const { cache } = createRequire(process.execPath);
  for (const file of Object.keys(cache).filter((one) => one.endsWith(".node")))
    for (const name of Object.keys(Object(cache[file]!.exports)))
      patches.hook(cache[file]!.exports, name, substituteFor(file, name));
}
