/**
 * The interpreter's values, including those that Immutable.js has no collection for: variants, and maps and bags as
 * distinct from records. These implement `equals` and `hashCode`, so that Immutable's collections compare them
 * structurally. Operations that need the model, such as ordering members, are in `order.ts`.
 */
import { hash, type Map as ImmutableMap, type Set as ImmutableSet, is, List } from "immutable";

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
  equals(other: unknown): boolean;
  hashCode(): number;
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
  /** Stands for this value in its updates, which must not keep it alive. */
  #token: object | undefined;
  /** Set if this value is another one with a single key updated. */
  #update: { readonly of: object; readonly key: Value } | undefined;

  constructor(kind: "map" | "bag", entries: ImmutableMap<Value, Value>) {
    this.kind = kind;
    this.entries = entries;
  }

  /** Returns a copy with another value at `key`. */
  with(key: Value, value: Value): MapOrBag {
    const updated = new MapOrBag(this.kind, this.entries.set(key, value));
    this.#token ??= {};
    updated.#update = { of: this.#token, key };
    return updated;
  }

  /** If this value is the result of `other.with`, returns the only key at which the two may differ. */
  keyUpdatedFrom(other: MapOrBag): Value | undefined {
    return this.#update && this.#update.of === other.#token ? this.#update.key : undefined;
  }

  equals(other: unknown): boolean {
    if (this === other) return true;
    if (!(other instanceof MapOrBag) || other.kind !== this.kind) return false;
    const key = this.keyUpdatedFrom(other) ?? other.keyUpdatedFrom(this);
    return key === undefined ? other.entries.equals(this.entries) : is(this.entries.get(key), other.entries.get(key));
  }

  hashCode(): number {
    return this.entries.hashCode();
  }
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

export const mapValue = (entries: ImmutableMap<Value, Value>): MapOrBag => new MapOrBag("map", entries);
export const bagValue = (entries: ImmutableMap<Value, Value>): MapOrBag => new MapOrBag("bag", entries);

/** Whether two values of the same type are equal. */
export function equal(left: Value, right: Value): boolean {
  return left === right || (typeof left === "object" && left.equals(right));
}
