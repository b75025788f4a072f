/**
 * Describes everything that an idle node holds, so that two idle states can be recognized as one. It walks two instances with
 * the same history side by side: what they have in common belongs to a module, and is not the node's state. The inspector adds
 * private fields and the variables of closures.
 */
import { createHash } from "node:crypto";
import { types } from "node:util";
import { cached } from "../../../base/source/index.ts";
import { type Inspector, variablesIn } from "../../lockstep/index.ts";
import type { AnyFunction } from "./globals/patches.ts";
import type { NodeInstance } from "./node-instance.ts";
import type { Runtime } from "./runtime.ts";
import { VirtualTimer } from "./step/virtual-timers.ts";
import { handleNames } from "./values/encode.ts";

/** A label that both instances must agree on, and the values below it. */
type Contents = readonly [label: string, parts: readonly unknown[]];

const suspended: Contents = ["suspended", []];

const maxObjects = 5000;
const sharedIds = new WeakMap<object, number>();
let sharedCount = 0;
const variableNames = new Map<string, readonly string[]>();

/**
 * Returns the key of an idle instance; `twin` is another one that has had the same inputs. Undefined if the state must not be
 * merged, because part of it cannot be read: a suspended function, an iterator or a proxy.
 */
export function idleKeyOf(instance: NodeInstance, twin: NodeInstance): string | undefined {
  const { isIdle, shown } = instance.describe();
  if (!isIdle) return undefined;
  return heapKeyOf(instance.runtime, instance.result, twin.result, `${instance.randomPosition} ${shown}`);
}

/** The key of everything that `root` holds and does not share with `twin`, which was made in the same way. */
export function heapKeyOf(runtime: Runtime, root: unknown, twin: unknown, prefix = ""): string | undefined {
  const found = keyOf(runtime, root, twin, prefix);
  return found?.isComplete ? found.key : undefined;
}

export interface DataKey {
  readonly key: string;
  /** False if the data includes a pending promise or its resolver, so that a suspended function may hold more. */
  readonly isComplete: boolean;
}

/** The key of what an instance's result and its running timers refer to. Undefined if part of that cannot be read. */
export function dataKeyOf(instance: NodeInstance, twin: NodeInstance): DataKey | undefined {
  const rootsOf = ({ result, runningTimers }: NodeInstance) => [result, ...runningTimers];
  return keyOf(instance.runtime, rootsOf(instance), rootsOf(twin), `${instance.randomPosition}`);
}

function keyOf(runtime: Runtime, root: unknown, twin: unknown, prefix: string): DataKey | undefined {
  const { inspector, outerScopes } = runtime;
  if (!inspector) return undefined;
  let isComplete = true;
  const weakCollections = [...new Set(outerScopes.flatMap((scope) => [...scope.weakCollections]))];
  const hash = createHash("sha256").update(prefix);
  const seen = new Map<unknown, number>();
  const pairs: (readonly [unknown, unknown])[] = [[root, twin]];
  const contents = (object: object): Contents | undefined => {
    const own = contentsOf(object, inspector);
    if (own === suspended) isComplete = false;
    const attached = weakCollections.flatMap((one, at) =>
      one.has(object) ? [at, "get" in one && one.get(object)] : [],
    );
    return own && [own[0], [...own[1], ...attached]];
  };
  try {
    for (const [one, other] of pairs) {
      let text: string;
      if (Object(one) !== one) {
        text = primitiveText(one);
        if (Object(other) === other || text !== primitiveText(other)) return undefined;
      } else if (one === other) text = `shared ${cached(sharedIds, one as object, () => ++sharedCount)}`;
      else if (seen.has(one)) text = `object ${seen.get(one)}`;
      else {
        if (Object(other) !== other || seen.set(one, seen.size).size > maxObjects) return undefined;
        const [first, second] = [contents(one as object), contents(other as object)];
        if (!first || !second || first[0] !== second[0] || first[1].length !== second[1].length) return undefined;
        text = `${first[1].length} ${first[0]}`;
        for (const [at, part] of first[1].entries()) pairs.push([part, second[1][at]]);
      }
      hash.update(`${text.length} ${text}`);
    }
  } finally {
    inspector.releaseObjects();
  }
  return { key: hash.digest("base64"), isComplete };
}

const primitiveText = (value: unknown): string =>
  typeof value === "string" ? JSON.stringify(value) : `${typeof value} ${Object.is(value, -0) ? "-0" : String(value)}`;

function contentsOf(object: object, inspector: Inspector): Contents | undefined {
  const handle = handleNames.get(object);
  if (handle !== undefined) return [`handle ${handle}`, []];
  if (object instanceof VirtualTimer) return ["timer", [object.hasRef(), VirtualTimer.settingsOf(object)]];
  if (types.isProxy(object)) return undefined;
  const internal = internalsOf(object, inspector);
  if (!internal || internal === suspended) return internal;
  const prototype: unknown = Object.getPrototypeOf(object);
  const parts = [prototype, Object.isExtensible(object), ...internal[1]];
  if (ArrayBuffer.isView(object)) return [internal[0], parts];
  for (const key of Reflect.ownKeys(object)) {
    // Async hooks number each promise, and an error's stack depends on how the search got there.
    if (types.isPromise(object) ? typeof key === "symbol" : key === "stack" && types.isNativeError(object)) continue;
    const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key)!;
    parts.push(key, ...(get || set ? [get, set] : [value]));
  }
  const mayHavePrivateFields = typeof object === "function" || !isBuiltIn(prototype);
  if (mayHavePrivateFields) parts.push(...inspector.privateFieldsOf(object).flat());
  return [internal[0], parts];
}

const isBuiltIn = (prototype: unknown): boolean =>
  prototype === null ||
  (Object.hasOwn(prototype as object, "constructor") && sourceOf((prototype as object).constructor) === undefined);

function sourceOf(fn: unknown): string | undefined {
  const text = typeof fn === "function" ? Function.prototype.toString.call(fn) : "";
  return text.endsWith("{ [native code] }") ? undefined : text;
}

/** What an object holds besides its properties. */
function internalsOf(object: object, inspector: Inspector): Contents | undefined {
  if (typeof object === "function") return closureOf(object as AnyFunction, inspector);
  if (types.isMap(object)) return ["map", [...Map.prototype.entries.call(object)].flat()];
  if (types.isSet(object)) return ["set", [...Set.prototype.values.call(object)]];
  if (types.isDate(object)) return ["date", [object.getTime()]];
  if (types.isRegExp(object)) return [String(object), []];
  if (types.isBoxedPrimitive(object)) return ["boxed", [object.valueOf()]];
  if (types.isAnyArrayBuffer(object)) return [Buffer.from(object).toString("hex"), []];
  if (ArrayBuffer.isView(object))
    return [Buffer.from(object.buffer, object.byteOffset, object.byteLength).toString("hex"), []];
  if (types.isWeakMap(object) || types.isWeakSet(object))
    return inspector.weakEntriesOf(object).length === 0 ? ["weak", []] : undefined;
  if (types.isPromise(object)) {
    const { state, value } = inspector.promiseStateOf(object);
    return state === "pending" ? suspended : [state, [value]];
  }
  const isOpaque = /Generator|Iterator|WeakRef|FinalizationRegistry/.test(Object.prototype.toString.call(object));
  return isOpaque ? undefined : ["object", []];
}

function closureOf(fn: AnyFunction, inspector: Inspector): Contents | undefined {
  const { scopes, bound } = inspector.internalsOf(fn);
  if (bound) return ["bound", [bound.target, bound.self, ...bound.given]];
  const source = sourceOf(fn);
  // A native function that belongs to one instance resolves a promise, for which a suspended function may be waiting.
  if (source === undefined) return suspended;
  const names = cached(variableNames, source, () => [
    ...new Set(source.match(/(?<![\p{ID_Continue}$]|[^.]\.)[\p{ID_Start}$_][\p{ID_Continue}$]*/gu)),
  ]);
  return [source, variablesIn(scopes, names).flatMap(({ name, value }) => [name, value])];
}
