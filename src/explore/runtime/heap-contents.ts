/** Lists what an object holds, including what only the inspector can read: private fields and the variables of closures. */

import { AsyncResource } from "node:async_hooks";
import { types } from "node:util";
import { tagOf } from "../../base/support/index.ts";
import { type Inspector, variablesOf } from "../../instrumentation/interception/index.ts";
import { factsOf, hasPrivateMembers, isNative, sourceOf } from "../../instrumentation/javascript/index.ts";
import { type AnyFunction, isHook } from "./globals/patches.ts";
import { bytesOf, isBytes } from "./http/messages.ts";
import type { Runtime } from "./runtime.ts";
import { VirtualTimer } from "./step/virtual-timers.ts";
import { handleNames } from "./values/encode.ts";
import { heldValues } from "./values/held-values.ts";

/** A label for the kind of an object, the values below it, and those of them that have a name. */
export type Contents = readonly [label: string, parts: readonly unknown[], named?: readonly Named[]];

type Named = readonly [name: string, value: unknown];

/** The label of a pending promise and of its resolvers, through which a suspended function may hold more. */
export const suspendedLabel = "suspended";

/** The number of objects after which a traversal gives up. */
export const maxHeapObjects = 5000;

const suspended: Contents = [suspendedLabel, []];

/** Returns a function that reads an object, or returns `undefined` for one that cannot be read, such as an iterator. */
export function heapReader(
  { inspector, sharedScopes }: Runtime,
  order?: EntryOrder,
): (object: object) => Contents | undefined {
  const weakCollections = [...new Set(sharedScopes.flatMap((scope) => [...scope.weakCollections]))];
  return (object) => {
    const own = inspector && contentsOf(object, inspector, order);
    const attached = weakCollections.flatMap((one, at) =>
      one.has(object) ? [at, "get" in one && one.get(object)] : [],
    );
    return own && [own[0], [...own[1], ...attached], own[2] ?? []];
  };
}

/** Reorders the entries of a `Map` or a `Set`. */
export type EntryOrder = (entries: [unknown, unknown][]) => [unknown, unknown][];

function contentsOf(
  object: object,
  inspector: Inspector,
  order: EntryOrder = (entries) => entries,
): Contents | undefined {
  const handle = handleNames.get(object);
  if (handle !== undefined) return [`handle ${handle}`, []];
  const held = heldValues.get(object);
  if (held) return ["held", held()];
  if (isHook(object as AnyFunction)) return ["hook", []];
  if (object instanceof VirtualTimer)
    return [
      "timer",
      [object.hasRef(), VirtualTimer.idOf(object), VirtualTimer.settingsOf(object), VirtualTimer.contextOf(object)],
    ];
  if (types.isProxy(object)) return undefined;
  const internal = internalsOf(object, inspector, order);
  if (!internal || internal === suspended) return internal;
  const prototype: object | null = Object.getPrototypeOf(object);
  const parts = [prototype, Object.isExtensible(object), ...internal[1]];
  if (ArrayBuffer.isView(object)) return [internal[0], parts];
  const named = [...(internal[2] ?? [])];
  for (const key of Reflect.ownKeys(object)) {
    // Async hooks number each promise and resource, and an error's stack depends on how the search got there.
    if (types.isPromise(object) ? typeof key === "symbol" : key === "stack" && types.isNativeError(object)) continue;
    if (object instanceof AsyncResource && String(key).endsWith("async_id_symbol)")) continue;
    const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
    parts.push(key, ...(get || set ? [get, set] : [value]));
    if (typeof object !== "function") named.push([String(key), value]);
  }
  const mayHavePrivateFields =
    typeof object === "function" ? factsOf(object).hasStaticPrivateMembers : hasPrivateMembers(prototype);
  for (const field of mayHavePrivateFields ? inspector.privateFieldsOf(object) : []) {
    parts.push(...field);
    named.push(field);
  }
  return [internal[0], parts, named];
}

/** What an object holds besides its properties. */
function internalsOf(object: object, inspector: Inspector, order: EntryOrder): Contents | undefined {
  if (typeof object === "function") return closureOf(object as AnyFunction, inspector);
  if (types.isMap(object)) return ["map", order([...Map.prototype.entries.call(object)]).flat()];
  if (types.isSet(object)) return ["set", order([...Set.prototype.entries.call(object)]).flat()];
  if (types.isDate(object)) return ["date", [object.getTime()]];
  if (types.isRegExp(object)) return [String(object), []];
  if (types.isBoxedPrimitive(object)) return ["boxed", [object.valueOf()]];
  if (isBytes(object)) return [bytesOf(object).toString("hex"), []];
  // The order of the entries is arbitrary, which can only make equal collections look different.
  if (types.isWeakMap(object) || types.isWeakSet(object)) return ["weak", inspector.weakEntriesOf(object).flat()];
  if (types.isPromise(object)) {
    const { state, value } = inspector.promiseStateOf(object);
    return state === "pending" ? suspended : [state, [value]];
  }
  const isOpaque = /Generator|Iterator|WeakRef|FinalizationRegistry/.test(tagOf(object));
  return isOpaque ? undefined : ["object", []];
}

function closureOf(fn: AnyFunction, inspector: Inspector): Contents | undefined {
  if (!isNative(fn) && factsOf(fn).variables?.size === 0) return [sourceOf(fn), []];
  const { scopes, bound } = inspector.internalsOf(fn);
  if (bound) return ["bound", [bound.target, bound.self, ...bound.given]];
  // A native function that belongs to one instance resolves a promise, for which a suspended function may be waiting.
  if (isNative(fn)) return suspended;
  const own = inspector.isNodeFunction(fn) ? scopes.slice(0, -1) : scopes;
  const variables = variablesOf(fn, own).map(({ name, value }): Named => [name, value]);
  return [sourceOf(fn), variables.flat(), variables];
}
