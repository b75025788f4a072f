/**
 * The interpreter's values, including those that Immutable.js has no collection for: variants, and maps and bags as
 * distinct from records. These implement `equals` and `hashCode`, so that Immutable's collections compare them
 * structurally. Operations that need the model, such as ordering members, are in `order.ts`.
 */
import { hash, Map as ImmutableMap, Set as ImmutableSet, is, List } from "immutable";
import { haveSameValues, type Type } from "../../../language/ir/index.ts";
import { maxSmallSize, sharedPrefix, unsharedKeys } from "./sharing.ts";

/** A run-time value. A member of a process type or symmetric type is represented by its name. */
export type Value =
  | boolean
  | number
  | string
  | Variant
  | ImmutableMap<string, Value> // a record, by field name
  | List<Value> // a sequence or a tuple
  | ImmutableSet<Value>
  | MapValue;

/** A value of type Map or Bag. A bag maps each item to its multiplicity, and omits those with multiplicity 0. */
export interface MapValue {
  readonly kind: "map" | "bag";
  readonly entries: ImmutableMap<Value, Value>;
  /** Set if a map has too many keys to list. `entries` then has only the keys with another value. */
  readonly rest: OtherKeys | undefined;
  with(key: Value, value: Value): MapValue;
  equals(other: unknown): boolean;
  hashCode(): number;
}

/** The type of all keys of a map, and the value of those that have no entry. */
interface OtherKeys {
  readonly keys: Type;
  readonly value: Value;
}

/** A case with its arguments. Options are the variants `None` and `Some(x)`. */
export interface Variant {
  readonly kind: "variant";
  readonly tag: string;
  /**
   * The 0-based index of the case in its type. It determines the order, but equality uses only the tag and the
   * arguments.
   */
  readonly index: number;
  readonly arguments: List<Value>;
  equals(other: unknown): boolean;
  hashCode(): number;
}

export class CaseValue implements Variant {
  readonly kind = "variant";
  readonly tag: string;
  readonly index: number;
  readonly arguments: List<Value>;

  constructor(tag: string, index: number, items: List<Value>) {
    this.tag = tag;
    this.index = index;
    this.arguments = items;
  }

  equals(other: unknown): boolean {
    if (this === other) return true;
    if (!(other instanceof CaseValue) || other.tag !== this.tag) return false;
    const { size } = this.arguments;
    for (let at = 0; at < size; at++) if (!equal(this.arguments.get(at)!, other.arguments.get(at)!)) return false;
    return other.arguments.size === size;
  }

  hashCode(): number {
    return (hash(this.tag) * 31 + this.arguments.hashCode()) | 0;
  }
}

export class MapOrBag implements MapValue {
  readonly kind: "map" | "bag";
  readonly entries: ImmutableMap<Value, Value>;
  readonly rest: OtherKeys | undefined;

  constructor(kind: "map" | "bag", entries: ImmutableMap<Value, Value>, rest?: OtherKeys) {
    this.rest = rest;
    this.kind = kind;
    this.entries = entries;
  }

  /** Returns a copy with another value at `key`. */
  with(key: Value, value: Value): MapOrBag {
    const { kind, entries, rest } = this;
    return new MapOrBag(kind, rest && equal(rest.value, value) ? entries.delete(key) : entries.set(key, value), rest);
  }

  equals(other: unknown): boolean {
    if (this === other) return true;
    if (!(other instanceof MapOrBag) || other.kind !== this.kind) return false;
    const { entries, rest } = this;
    if (rest !== other.rest && !(rest && other.rest && areAlike(rest, other.rest))) return false;
    if (entries.size <= maxSmallSize || entries.size !== other.entries.size) return other.entries.equals(entries);
    return unsharedKeys(entries, other.entries).every((key) => is(entries.get(key), other.entries.get(key)));
  }

  hashCode(): number {
    return this.entries.hashCode();
  }
}

const areAlike = (one: OtherKeys, other: OtherKeys): boolean =>
  equal(one.value, other.value) && haveSameValues(one.keys, other.keys);

/** Creates a set. Immutable's constructors go through a lazy sequence, which costs more than a few items do. */
export function setValue(items: readonly Value[]): ImmutableSet<Value> {
  const set = ImmutableSet<Value>().asMutable();
  for (const item of items) set.add(item);
  return set.asImmutable();
}

/** Creates a record, also without a lazy sequence. */
export function recordValue<Field extends { readonly name: string }>(
  fields: readonly Field[],
  valueFor: (field: Field, at: number) => Value,
): ImmutableMap<string, Value> {
  const record = ImmutableMap<string, Value>().asMutable();
  for (let at = 0; at < fields.length; at++) record.set(fields[at]!.name, valueFor(fields[at]!, at));
  return record.asImmutable();
}

const noItems: List<Value> = List();
const constants = new Map<string, CaseValue[]>();

/** Creates a variant. Cases without arguments are interned, so that they usually compare by identity. */
export function variant(tag: string, index: number, items: readonly Value[] = []): CaseValue {
  if (items.length > 0) return new CaseValue(tag, index, List(items));
  let byIndex = constants.get(tag);
  if (!byIndex) {
    byIndex = [];
    constants.set(tag, byIndex);
  }
  byIndex[index] ??= new CaseValue(tag, index, noItems);
  return byIndex[index];
}

export const none = variant("None", 0);
export const some = (value: Value): CaseValue => variant("Some", 1, [value]);

export const mapValue = (entries: ImmutableMap<Value, Value>, rest?: OtherKeys): MapOrBag =>
  new MapOrBag("map", rest ? entries.filter((value) => !equal(rest.value, value)) : entries, rest);
export const bagValue = (entries: ImmutableMap<Value, Value>): MapOrBag => new MapOrBag("bag", entries);

/** Whether two values of the same type are equal. */
export function equal(left: Value, right: Value): boolean {
  if (left === right) return true;
  if (typeof left !== "object") return false;
  if (left instanceof List && right instanceof List) {
    const { size } = left as List<Value>;
    return size === (right as List<Value>).size && commonPrefix(left as List<Value>, right as List<Value>) === size;
  }
  const [one, other] = [left as ImmutableSet<Value>, right as ImmutableSet<Value>];
  if (one.size > maxSmallSize && ImmutableSet.isSet(one) && ImmutableSet.isSet(other))
    return one.size === other.size && isSubset(one, other);
  return left.equals(right);
}

/** The number of leading items that are equal in two sequences. It is fast if one was derived from the other. */
export function commonPrefix(one: List<Value>, other: List<Value>): number {
  const size = Math.min(one.size, other.size);
  let length = size > maxSmallSize ? sharedPrefix(one, other) : 0;
  while (length < size && equal(one.get(length)!, other.get(length)!)) length++;
  return length;
}

/** Whether `other` has every item of `one`. It is fast if one was derived from the other. */
export const isSubset = (one: ImmutableSet<Value>, other: ImmutableSet<Value>): boolean =>
  one.size > maxSmallSize
    ? unsharedKeys(one, other).every((item) => other.has(item) || !one.has(item))
    : one.isSubset(other);
