/**
 * The total order on values, and their text form. Loops, choices and printed sets all follow this order, so a model
 * behaves the same in every run.
 *
 * - Numbers are ordered numerically, False before True, and members in declaration order.
 * - Variants are ordered by case, then by arguments.
 * - Sequences, bags, maps and records are ordered lexicographically, with a prefix first. Record fields are compared in
 *   alphabetical order, because record types are structural.
 * - Sets are compared by their greatest items first, like the binary numbers whose bits are their items.
 */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { InternalError } from "../../../base/support/index.ts";
import { CaseValue, MapOrBag, type Value } from "./values.ts";

export class Order {
  readonly #ranks: ReadonlyMap<string, number>;
  readonly #items = new WeakMap<object, readonly Value[]>();
  readonly #parts = new WeakMap<object, readonly Value[]>();
  readonly #sets = new WeakMap<object, ImmutableSet<Value>>();
  readonly #texts = new WeakMap<object, string>();

  /** `ranks` gives the position of every member of every process type and symmetric type. */
  constructor(ranks: ReadonlyMap<string, number>) {
    this.#ranks = ranks;
  }

  /** Compares two values of the same type, returning a negative number, zero or a positive number. */
  readonly compare = (left: Value, right: Value): number => {
    if (left === right) return 0;
    if (typeof left === "number") return left - (right as number);
    if (typeof left === "boolean") return Number(left) - Number(right);
    if (typeof left === "string") return (this.#ranks.get(left) ?? -1) - (this.#ranks.get(right as string) ?? -1);
    if (left instanceof CaseValue) {
      const other = right as CaseValue;
      return left.index - other.index || this.#compareItems(left.arguments.toArray(), other.arguments.toArray());
    }
    return this.#compareItems(this.#partsOf(left), this.#partsOf(right));
  };

  #compareItems(left: readonly Value[], right: readonly Value[]): number {
    const shared = Math.min(left.length, right.length);
    for (let at = 0; at < shared; at++) {
      const difference = this.compare(left[at]!, right[at]!);
      if (difference !== 0) return difference;
    }
    return left.length - right.length;
  }

  /** Returns the parts of a collection in the order in which they are compared. */
  #partsOf(value: Value): readonly Value[] {
    let parts = this.#parts.get(value as object);
    if (!parts) {
      parts = this.#flatten(value);
      this.#parts.set(value as object, parts);
    }
    return parts;
  }

  #flatten(value: Value): readonly Value[] {
    if (value instanceof MapOrBag && value.kind === "map") {
      const parts = this.items(value).flatMap((key) => [key, value.entries.get(key)!]);
      return value.rest ? [value.rest.value, ...parts] : parts;
    }
    if (ImmutableMap.isMap(value))
      return fieldNames(value as ImmutableMap<string, Value>).map(
        (name) => (value as ImmutableMap<string, Value>).get(name)!,
      );
    return ImmutableSet.isSet(value) ? this.items(value).toReversed() : this.items(value);
  }

  /**
   * Lists the items of a collection: a set sorted, a sequence in its own order, a bag sorted with repeats, and the
   * sorted keys of a map.
   */
  items(value: Value): readonly Value[] {
    if (typeof value !== "object") throw new InternalError(`not a collection: ${value}`);
    let items = this.#items.get(value);
    if (!items) {
      items = this.#listItems(value);
      this.#items.set(value, items);
    }
    return items;
  }

  /**
   * Returns the items as a set. The result is cached, because a property may need it once for each entry of a long log.
   */
  setOf(value: Value): ImmutableSet<Value> {
    const set = this.#sets.get(value as object) ?? ImmutableSet(this.items(value));
    this.#sets.set(value as object, set);
    return set;
  }

  #listItems(value: Value): readonly Value[] {
    if (List.isList(value)) return value.toArray();
    if (ImmutableSet.isSet(value)) return (value as ImmutableSet<Value>).toArray().sort(this.compare);
    if (value instanceof MapOrBag) {
      const keys = [...value.entries.keys()].sort(this.compare);
      if (value.kind === "map") return keys;
      return keys.flatMap((key) => new Array<Value>(value.entries.get(key) as number).fill(key));
    }
    throw new InternalError("only collections have items");
  }

  /**
   * Formats a value: `s1`, `True`, `{s1, s2}`, `Some(v1)`, `[{term: 1, value: v1}]`. Different values of one type have
   * different texts.
   */
  readonly text = (value: Value): string => {
    if (typeof value === "number") return String(value);
    if (typeof value === "boolean") return value ? "True" : "False";
    if (typeof value === "string") return value;
    let text = this.#texts.get(value);
    if (text === undefined) {
      text = this.#write(value);
      this.#texts.set(value, text);
    }
    return text;
  };

  #write(value: Value): string {
    const list = (items: readonly Value[]) => items.map(this.text).join(", ");
    if (value instanceof CaseValue) {
      return value.arguments.size === 0 ? value.tag : `${value.tag}(${list(value.arguments.toArray())})`;
    }
    if (value instanceof MapOrBag) {
      const keys = value.kind === "map" ? this.items(value) : [...new Set(this.items(value))];
      const entries = keys.map((key) => `${this.text(key)}: ${this.text(value.entries.get(key)!)}`);
      if (value.rest) entries.push(`…: ${this.text(value.rest.value)}`);
      return `{${entries.join(", ")}}`;
    }
    if (List.isList(value)) return `[${list(value.toArray())}]`;
    if (ImmutableSet.isSet(value)) return `{${list(this.items(value))}}`;
    const record = value as ImmutableMap<string, Value>;
    return `{${fieldNames(record)
      .map((name) => `${name}: ${this.text(record.get(name)!)}`)
      .join(", ")}}`;
  }
}

const fieldNames = (record: ImmutableMap<string, Value>): readonly string[] => [...record.keys()].sort();
