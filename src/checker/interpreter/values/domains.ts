/**
 * Treats types as sets of values: it enumerates them in order and tests membership. Every stored value must fit its
 * type, so range and capacity errors are detected here.
 */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { cached, InternalError, unreachable } from "../../../base/support/index.ts";
import { cardinality, haveSameValues, type Type } from "../../../language/ir/index.ts";
import type { Order } from "./order.ts";
import { allEntriesPass, allItemsPass, maxSmallSize } from "./sharing.ts";
import { bagValue, type CaseValue, type MapOrBag, mapValue, none, some, type Value, variant } from "./values.ts";

/** A type with more values than this is never enumerated. */
export const maxEnumeratedValues = 2 ** 20;

/** Lists all values of a type, in order. Check `cardinality` first. */
export function enumerate(type: Type, order: Order): readonly Value[] {
  switch (type.kind) {
    case "bool":
      return [false, true];
    case "int":
      return Array.from({ length: cardinality(type) }, (_, at) => type.low + at);
    case "variant":
      return type.cases.flatMap(({ name, fields }, index) =>
        combinations(fields.map((field) => enumerate(field.type, order))).map((items) => variant(name, index, items)),
      );
    case "record": {
      const fields = [...type.fields].sort((left, right) => (left.name < right.name ? -1 : 1));
      const rows = combinations(fields.map((field) => enumerate(field.type, order)));
      return rows.map((row) => ImmutableMap(fields.map((field, at) => [field.name, row[at]!])));
    }
    case "tuple":
      return combinations(type.items.map((item) => enumerate(item, order))).map((items) => List(items));
    case "option":
      return [none, ...enumerate(type.item, order).map(some)];
    case "set":
      return subsets(enumerate(type.item, order), type.max ?? Number.POSITIVE_INFINITY).map((items) =>
        ImmutableSet(items),
      );
    case "map": {
      const values = enumerate(type.value, order);
      // Maps that agree on their first keys share those entries.
      let maps = [ImmutableMap<Value, Value>()];
      for (const key of enumerate(type.key, order))
        maps = maps.flatMap((entries) => values.map((value) => entries.set(key, value)));
      return maps.map((entries) => mapValue(entries));
    }
    case "seq":
      return boundedLists(enumerate(type.item, order), type.max, "any").map((items) => List(items));
    case "bag":
      return boundedLists(enumerate(type.item, order), type.max, 0).map((items) => bagOf(items));
    case "symmetric":
      return type.members;
    case "process":
      return type.kinds.flatMap((kind) => kind.members);
    case "never":
      return [];
    default:
      return unreachable(type);
  }
}

/**
 * Generates an arbitrary value of a type that may be too large to enumerate. Collections get few items. `choose(n)`
 * returns an index below n.
 */
export function anyValue(type: Type, order: Order, choose: (of: number) => number): Value {
  const any = (inner: Type) => anyValue(inner, order, choose);
  const few = (inner: Type, maxSize: number) =>
    Array.from({ length: choose(Math.min(maxSize, 8) + 1) }, () => any(inner));
  switch (type.kind) {
    case "bool":
      return choose(2) === 1;
    case "int":
      return type.low + choose(cardinality(type));
    case "variant": {
      const index = choose(type.cases.length);
      const { name, fields } = type.cases[index]!;
      return variant(
        name,
        index,
        fields.map((field) => any(field.type)),
      );
    }
    case "record":
      return ImmutableMap(type.fields.map((field) => [field.name, any(field.type)]));
    case "tuple":
      return List(type.items.map(any));
    case "option":
      return choose(2) === 0 ? none : some(any(type.item));
    case "set":
      return ImmutableSet(few(type.item, type.max ?? cardinality(type.item)));
    case "seq":
      return List(few(type.item, type.max));
    case "bag":
      return bagOf(few(type.item, type.max));
    case "map":
      return mapValue(ImmutableMap(enumerate(type.key, order).map((key) => [key, any(type.value)])));
    case "symmetric":
      return type.members[choose(type.members.length)]!;
    case "process": {
      const members = type.kinds.flatMap((kind) => kind.members);
      return members[choose(members.length)]!;
    }
    case "never":
      throw new InternalError("a type without values");
    default:
      return unreachable(type);
  }
}

/** The Cartesian product. The last component changes fastest. */
export function combinations(choices: readonly (readonly Value[])[]): readonly (readonly Value[])[] {
  let rows: readonly (readonly Value[])[] = [[]];
  for (const values of choices) rows = rows.flatMap((row) => values.map((value) => [...row, value]));
  return rows;
}

/** Lists the subsets of at most `maxSize` items, in the order of the binary numbers whose bits are their items. */
function subsets(items: readonly Value[], maxSize: number): readonly (readonly Value[])[] {
  let lists: readonly (readonly Value[])[] = [[]];
  for (const item of items) {
    lists = [...lists, ...lists.filter((list) => list.length < maxSize).map((list) => [...list, item])];
  }
  return lists;
}

/**
 * Lists the sequences of at most `maxSize` items, each prefix before its extensions. With `step` 0, only non-decreasing
 * sequences are listed, which represent bags.
 */
function boundedLists(items: readonly Value[], maxSize: number, step: 0 | "any"): readonly (readonly Value[])[] {
  const lists: (readonly Value[])[] = [];
  const extend = (list: readonly Value[], from: number) => {
    lists.push(list);
    if (list.length >= maxSize) return;
    for (let at = from; at < items.length; at++) extend([...list, items[at]!], step === "any" ? 0 : at + step);
  };
  extend([], 0);
  return lists;
}

export function bagOf(items: Iterable<Value>): MapOrBag {
  let entries = ImmutableMap<Value, Value>();
  for (const item of items) entries = entries.update(item, 0, (count) => (count as number) + 1);
  return bagValue(entries);
}

/** Why a value does not fit its type. `path` leads to the offending part, and `reason` says what is wrong with it. */
interface TypeMismatch {
  readonly rule: "range" | "capacity" | "partial-map";
  readonly path: string;
  readonly value: Value;
  /** The type of the offending part. */
  readonly type: Type;
  readonly capacity?: number;
  readonly isKey?: true;
  readonly words: string;
}

/** Caches the collections, and the nodes of large ones, that are known to fit, because most parts of a stored value were stored before. */
const fitting = new WeakMap<Type, WeakSet<object>>();
const memberSets = new WeakMap<Type, ReadonlySet<Value>>();

/** Checks `value` against `type`. Returns undefined if it fits. */
export function findTypeMismatch(type: Type, value: Value, order: Order): TypeMismatch | undefined {
  if (type.kind === "int" && type.low <= (value as number) && (value as number) <= type.high) return undefined;
  if (typeof value !== "object") return computeTypeMismatch(type, value, order);
  const known = cached(fitting, type, () => new WeakSet());
  if (known.has(value)) return undefined;
  const found = isLargeAndFits(type, value, known, order) ? undefined : computeTypeMismatch(type, value, order);
  if (!found) known.add(value);
  return found;
}

/** Checks only the new parts, because a log with thousands of entries is stored again on every append. */
function isLargeAndFits(type: Type, value: Value, known: WeakSet<object>, order: Order): boolean {
  const fits = (inner: Type, part: Value) => !findTypeMismatch(inner, part, order);
  if (type.kind === "map") {
    const { entries, rest } = value as MapOrBag;
    const entryFits = (key: Value, item: Value) => fits(type.key, key) && fits(type.value, item);
    return (
      entries.size > maxSmallSize &&
      !findMissingKey(type, value as MapOrBag, order) &&
      (!rest || fits(type.value, rest.value)) &&
      allEntriesPass(entries, known, entryFits)
    );
  }
  if (type.kind !== "seq" && type.kind !== "set") return false;
  const { size } = value as List<Value> | ImmutableSet<Value>;
  if (size <= maxSmallSize || size > (type.max ?? size)) return false;
  return type.kind === "seq"
    ? allItemsPass(value as List<Value>, known, (item) => fits(type.item, item))
    : allEntriesPass(value as ImmutableSet<Value>, known, (item) => fits(type.item, item));
}

/** Whether `value` is a member of a process type or symmetric type. */
function isMember(type: Type, value: Value, order: Order): boolean {
  let members = memberSets.get(type);
  if (!members) {
    members = new Set(enumerate(type, order));
    memberSets.set(type, members);
  }
  return members.has(value);
}

/** Checks that a map, whose keys all belong to its key type, lacks none. */
function findMissingKey(type: Extract<Type, { kind: "map" }>, value: MapOrBag, order: Order): TypeMismatch | undefined {
  const keys = type.key;
  const count = cardinality(keys);
  if (value.rest ? haveSameValues(keys, value.rest.keys) : value.entries.size >= count) return undefined;
  const missing =
    count > maxEnumeratedValues ? undefined : enumerate(keys, order).find((key) => !value.entries.has(key));
  const words = `which has no value for ${missing === undefined ? "some keys of its type" : `the key ${order.text(missing)}`}`;
  return { rule: "partial-map", path: "", value, type, words };
}

const asKey = (found: TypeMismatch | undefined): TypeMismatch | undefined => found && { ...found, isKey: true };

function computeTypeMismatch(type: Type, value: Value, order: Order): TypeMismatch | undefined {
  const within = (inner: Type, part: Value, step: string): TypeMismatch | undefined => {
    const found = findTypeMismatch(inner, part, order);
    return found && { ...found, path: step + found.path };
  };
  const first = <T>(parts: Iterable<T>, check: (part: T) => TypeMismatch | undefined): TypeMismatch | undefined => {
    for (const part of parts) {
      const found = check(part);
      if (found) return found;
    }
    return undefined;
  };
  const over = (size: number, maxSize: number): TypeMismatch | undefined =>
    size > maxSize
      ? {
          rule: "capacity",
          path: "",
          value,
          type,
          capacity: maxSize,
          words: `which exceeds its capacity of ${maxSize}`,
        }
      : undefined;
  switch (type.kind) {
    case "bool":
      return undefined;
    case "int":
      if (type.low <= (value as number) && (value as number) <= type.high) return undefined;
      return { rule: "range", path: "", value, type, words: `outside ${type.low}..${type.high}` };
    case "variant": {
      const { index, arguments: items } = value as CaseValue;
      const fields = type.cases[index]?.fields ?? [];
      return first(fields.keys(), (at) => within(fields[at]!.type, items.get(at)!, `.${fields[at]!.name}`));
    }
    case "record":
      return first(type.fields, ({ name, type: inner }) =>
        within(inner, (value as ImmutableMap<string, Value>).get(name)!, `.${name}`),
      );
    case "tuple":
      return first(type.items.keys(), (at) => within(type.items[at]!, (value as List<Value>).get(at)!, `.${at}`));
    case "option":
      return first((value as CaseValue).arguments, (item) => within(type.item, item, ".value"));
    case "set": {
      const items = order.items(value);
      return over(items.length, type.max ?? items.length) ?? first(items, (item) => within(type.item, item, "'s item"));
    }
    case "map": {
      const { entries, rest } = value as MapOrBag;
      return (
        first(
          entries,
          ([key, item]) => asKey(within(type.key, key, "'s key")) ?? within(type.value, item, `[${order.text(key)}]`),
        ) ??
        (rest && within(type.value, rest.value, "[…]")) ??
        findMissingKey(type, value as MapOrBag, order)
      );
    }
    case "seq": {
      const list = value as List<Value>;
      const at = list.findIndex((item) => findTypeMismatch(type.item, item, order) !== undefined);
      return over(list.size, type.max) ?? (at < 0 ? undefined : within(type.item, list.get(at)!, `[${at + 1}]`));
    }
    case "bag": {
      const items = order.items(value);
      return over(items.length, type.max) ?? first(items, (item) => within(type.item, item, "'s item"));
    }
    case "symmetric":
    case "process":
      if (isMember(type, value, order)) return undefined;
      return { rule: "range", path: "", value, type, words: "which is not a member of its type" };
    case "never":
      return { rule: "range", path: "", value, type, words: "but no value was expected" };
    default:
      return unreachable(type);
  }
}
