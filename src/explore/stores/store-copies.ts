/** Copies and compares a store that keeps all of its state in fields, and refuses one that does not. */
import { types } from "node:util";
import { cached, isUrl, tagOf } from "../../base/support/index.ts";
import { factsOf, hasPrivateMembers, isNative } from "../../instrumentation/javascript/index.ts";
import { bytesOf, type EntryOrder, isBytes } from "../runtime/index.ts";
import type { StoreScope } from "./store-scope.ts";
import { uncopyableStore } from "./unexplorable.ts";

export const isObject = (value: unknown): value is object => Object(value) === value;

/** Whether an object has state that reflection cannot read. */
const isOpaque = (object: object): boolean =>
  types.isProxy(object) ||
  /^(?:Promise|Weak\w+|(?:Async)?Generator|.* Iterator|Headers|URLSearchParams|Response|Blob)$/.test(tagOf(object));

/** The keys of the properties that are part of an object's state. An error's stack depends on what called it. */
function stateKeysOf(object: object): readonly (string | symbol)[] {
  if (ArrayBuffer.isView(object) || isUrl(object)) return [];
  const keys = Reflect.ownKeys(object);
  return types.isNativeError(object) ? keys.filter((key) => key !== "stack") : keys;
}

/** The contents of a built-in object that are not properties. */
function contentsOf(object: object, order: EntryOrder = (entries) => entries): readonly unknown[] {
  if (types.isMap(object)) return order([...Map.prototype.entries.call(object)]).flat();
  if (types.isSet(object)) return order([...Set.prototype.entries.call(object)]).map(([member]) => member);
  if (types.isDate(object) || types.isBoxedPrimitive(object)) return [object.valueOf()];
  if (types.isRegExp(object) || isUrl(object)) return [String(object)];
  return isBytes(object) ? [bytesOf(object).toString("hex")] : [];
}

const isConstant = (object: object): boolean =>
  Object.isFrozen(object) && contentsOf(object).length === 0 && !types.isMap(object) && !types.isSet(object);

/** Whether a function has a fixed `this`, so that it would use the original store when it is called on a copy. */
function isBound(fn: object): boolean {
  return isNative(fn) ? String(Reflect.get(fn, "name")).startsWith("bound ") : factsOf(fn).capturesThis;
}

export class StoreCopies {
  readonly #name: string;
  readonly #original: object;
  readonly #scope: StoreScope;
  /** The mutable objects of the original, each with a path to it. */
  readonly parts = new Map<object, string>();
  /** Numbers what is compared by identity: prototypes, symbols, and the functions in the fields of the original. */
  readonly #identities = new Map<unknown, number>();
  readonly #isPrivate = new Map<object | null, boolean>();

  /** Throws `UnexplorableError` if the store cannot be copied. */
  constructor(name: string, original: object, scope: StoreScope) {
    this.#scope = scope;
    this.#name = name;
    this.#original = original;
    this.keyOf(original);
  }

  /** Serializes everything that code can observe of a store, including aliasing and cycles. `order` reorders its maps and sets. */
  keyOf(store: object, order?: EntryOrder): string {
    const seen = new Map<object, number>();
    const identity = (value: unknown) => `@${cached(this.#identities, value, () => this.#identities.size)}`;
    const textOf = (value: unknown, path: string): string => {
      if (typeof value === "string") return JSON.stringify(value);
      if (typeof value === "symbol") return identity(value);
      if (typeof value === "bigint") return `${value}n`;
      if (!isObject(value)) return Object.is(value, -0) ? "-0" : String(value);
      if (seen.has(value)) return `^${seen.get(value)}`;
      const problem = this.#problemWith(value, `\`${path}\``, store === this.#original);
      if (problem) throw uncopyableStore(this.#name, this.#original, problem);
      if (typeof value === "function") return identity(value);
      seen.set(value, seen.size);
      if (store === this.#original && !isConstant(value)) this.parts.set(value, path);
      let text = `${identity(Object.getPrototypeOf(value))}${Object.isExtensible(value) ? "" : "!"}{`;
      for (const part of contentsOf(value, order)) text += `${textOf(part, `${path}[…]`)},`;
      for (const key of stateKeysOf(value)) {
        const { value: part, get, set, enumerable } = Reflect.getOwnPropertyDescriptor(value, key)!;
        const parts = get || set ? [get, set] : [part];
        text += `${textOf(key, path)}${enumerable ? ":" : "="}${parts.map((one) => textOf(one, `${path}.${String(key)}`)).join("/")},`;
      }
      return `${text}}`;
    };
    return textOf(store, this.#name);
  }

  #problemWith(object: object, name: string, isOriginal: boolean): string | undefined {
    if (typeof object === "function") {
      if (this.#identities.has(object)) return undefined;
      if (!isOriginal) return `a method has stored a new function in ${name}`;
      return isBound(object) ? `the function ${name} is bound to one object` : undefined;
    }
    if (isOpaque(object)) return `the contents of ${name} cannot be read`;
    const prototype = Object.getPrototypeOf(object);
    const isPrivate = !isUrl(object) && cached(this.#isPrivate, prototype, () => hasPrivateMembers(prototype));
    if (isPrivate) return `${name} has #private members`;
    return isOriginal && this.#scope.hasWeakEntry(object) ? `a WeakMap holds state for ${name}` : undefined;
  }
}

/** A deep copy that keeps classes, aliasing and cycles. Functions are shared. */
export function copyOf<Value>(value: Value, copies = new Map<object, object>()): Value {
  if (!isObject(value) || typeof value === "function") return value;
  if (copies.has(value)) return copies.get(value) as Value;
  const copy = emptyLike(value);
  const prototype = Object.getPrototypeOf(value);
  if (Object.getPrototypeOf(copy) !== prototype) Object.setPrototypeOf(copy, prototype);
  copies.set(value, copy);
  if (types.isMap(value))
    for (const [key, item] of Map.prototype.entries.call(value))
      Map.prototype.set.call(copy, copyOf(key, copies), copyOf(item, copies));
  if (types.isSet(value))
    for (const item of Set.prototype.values.call(value)) Set.prototype.add.call(copy, copyOf(item, copies));
  for (const key of stateKeysOf(value)) {
    const descriptor = Reflect.getOwnPropertyDescriptor(value, key)!;
    if ("value" in descriptor) descriptor.value = copyOf(descriptor.value, copies);
    Reflect.defineProperty(copy, key, descriptor);
  }
  if (!Object.isExtensible(value)) Object.preventExtensions(copy);
  return copy as Value;
}

function emptyLike(object: object): object {
  if (Array.isArray(object)) return [];
  if (types.isMap(object)) return new Map();
  if (types.isSet(object)) return new Set();
  // Under fake timers, `new Date` would add a property of its own.
  if (types.isDate(object)) return structuredClone(object);
  if (types.isRegExp(object)) return new RegExp(object);
  if (types.isNativeError(object)) return Object.assign(new Error(), { stack: object.stack });
  if (types.isBoxedPrimitive(object)) return Object(object.valueOf());
  if (types.isTypedArray(object)) return Uint8Array.prototype.slice.call(object);
  if (types.isDataView(object)) return new DataView(object.buffer.slice(0), object.byteOffset, object.byteLength);
  if (types.isAnyArrayBuffer(object)) return object.slice(0);
  return isUrl(object) ? new URL(object.href) : Object.create(Object.getPrototypeOf(object));
}
