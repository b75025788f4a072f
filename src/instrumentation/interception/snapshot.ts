/** A shallow snapshot of one object, used to detect and undo changes. */

import { builtin } from "./builtins.ts";
import type { Inspector } from "./inspector.ts";

type Collection = Map<unknown, unknown> | Set<unknown>;

export class Snapshot {
  readonly object: object;
  /** Data properties only: a getter is never called. */
  readonly properties = new Map<string | symbol, unknown>();
  /** The entries of a `Map`, `Set`, `WeakMap` or `WeakSet`. A `Date` has one entry, with its time. */
  readonly entries: readonly (readonly [unknown, unknown])[];
  readonly #bytes: Uint8Array | undefined;
  readonly #inspector: Inspector;
  readonly only: readonly (string | symbol)[] | undefined;

  /** `only` restricts the snapshot to these properties. */
  constructor(object: object, inspector: Inspector, only?: readonly (string | symbol)[]) {
    this.object = object;
    this.#inspector = inspector;
    this.only = only;
    this.#bytes = bytesOf(object)?.slice();
    this.entries = this.isWeak ? inspector.weakEntriesOf(object) : entriesOf(object);
    if (this.#bytes) return;
    for (const key of only ?? Reflect.ownKeys(object)) {
      const descriptor = Reflect.getOwnPropertyDescriptor(object, key);
      if (descriptor && "value" in descriptor) this.properties.set(key, descriptor.value);
    }
  }

  get isWeak(): boolean {
    return isWeakMap(this.object) || isWeakSet(this.object);
  }

  get size(): number {
    return this.properties.size + this.entries.length + (this.#bytes?.length ?? 0) / 64;
  }

  /** Takes a new snapshot of the same object. */
  retake(): Snapshot {
    return new Snapshot(this.object, this.#inspector, this.only);
  }

  /** Whether the object is known to be unchanged. It is faster than `retake`, and false for collections and bytes. */
  isCurrent(): boolean {
    const { object, properties } = this;
    if (this.#bytes || this.isWeak || isCollection(object) || isDate(object)) return false;
    let count = 0;
    for (const key of this.only ?? Reflect.ownKeys(object)) {
      const descriptor = Reflect.getOwnPropertyDescriptor(object, key);
      if (!descriptor || !("value" in descriptor)) continue;
      if (!properties.has(key) || !Object.is(properties.get(key), descriptor.value)) return false;
      count++;
    }
    return count === properties.size;
  }

  equals(other: Snapshot): boolean {
    return isSameList([...this.properties], [...other.properties]) && this.hasContentsOf(other);
  }

  /** Compares the entries and bytes, but not the properties. */
  hasContentsOf(other: Snapshot): boolean {
    return (
      isSameList(this.entries, other.entries) && (this.#bytes?.every((byte, at) => byte === other.#bytes?.[at]) ?? true)
    );
  }

  restore(): void {
    const { object, properties, entries } = this;
    const bytes = this.#bytes;
    if (bytes) bytesOf(object)?.set(bytes);
    if (Array.isArray(object)) Reflect.set(object, "length", properties.get("length"));
    // The inspector reads a weak collection slowly, so leave it only the entries that were added.
    if (isWeakMap(object) || isWeakSet(object)) for (const [key] of entries) object.delete(key as object);
    const now = this.retake();
    for (const key of now.properties.keys()) if (!properties.has(key)) Reflect.deleteProperty(object, key);
    for (const [key, value] of properties) Reflect.set(object, key, value);
    if (isDate(object)) object.setTime(entries[0]![1] as number);
    else if (isMap(object)) {
      Map.prototype.clear.call(object);
      for (const [key, value] of entries) Map.prototype.set.call(object, key, value);
    } else if (isSet(object)) {
      Set.prototype.clear.call(object);
      for (const [member] of entries) Set.prototype.add.call(object, member);
    } else if (isWeakMap(object) || isWeakSet(object)) {
      for (const [key] of now.entries) object.delete(key as object);
      for (const [key, value] of entries)
        if (isWeakMap(object)) object.set(key as object, value);
        else object.add(key as object);
    }
  }
}

/** Avoid `instanceof`, since the object may belong to another realm. */
const types = builtin("node:util")?.types;
const isMap = (object: object): object is Map<unknown, unknown> => types?.isMap(object) ?? false;
const isSet = (object: object): object is Set<unknown> => types?.isSet(object) ?? false;
const isWeakMap = (object: object): object is WeakMap<object, unknown> => types?.isWeakMap(object) ?? false;
const isWeakSet = (object: object): object is WeakSet<object> => types?.isWeakSet(object) ?? false;
const isCollection = (object: object): object is Collection => isMap(object) || isSet(object);
const isDate = (object: object): object is Date => types?.isDate(object) ?? false;

function entriesOf(object: object): Snapshot["entries"] {
  if (isDate(object)) return [["time", object.getTime()]];
  return isCollection(object) ? [...object.entries()] : [];
}

function bytesOf(object: object): Uint8Array | undefined {
  if (types?.isAnyArrayBuffer(object) && object.byteLength > 0) return new Uint8Array(object);
  return ArrayBuffer.isView(object) ? new Uint8Array(object.buffer, object.byteOffset, object.byteLength) : undefined;
}

const isSameList = (one: Snapshot["entries"], other: Snapshot["entries"]): boolean =>
  one.length === other.length &&
  one.every(([key, value], at) => Object.is(key, other[at]![0]) && Object.is(value, other[at]![1]));
