/** The shortcuts for large collections read Immutable's private fields. This compares them with full traversals. */
import { Map as ImmutableMap, Set as ImmutableSet, is, List, Range } from "immutable";
import { expect, it } from "vitest";
import { findTypeMismatch } from "../../../../src/checker/interpreter/values/domains.ts";
import { Order } from "../../../../src/checker/interpreter/values/order.ts";
import {
  allEntriesPass,
  allItemsPass,
  sharedPrefix,
  unsharedKeys,
} from "../../../../src/checker/interpreter/values/sharing.ts";
import {
  commonPrefix,
  equal,
  isSubset,
  mapValue,
  type Value,
} from "../../../../src/checker/interpreter/values/values.ts";
import type { Type } from "../../../../src/language/ir/index.ts";

const item: Type = { kind: "int", low: 0, high: 5000 };
const fits = (type: Type, value: Value) => findTypeMismatch(type, value, new Order(new Map())) === undefined;
const isItem = (value: Value) => (value as number) >= 0;
/** Around the sizes at which a tree gets another level. */
const sizes = [2, 32, 33, 65, 1024, 1056, 1057];

function versionsOf<T>(first: T, updates: (one: T) => readonly T[]): readonly T[] {
  const children = updates(first);
  return [first, ...children, ...children.flatMap(updates)];
}

it.each(sizes)("compares and checks versions of a sequence of %i items", (size) => {
  const type: Type = { kind: "seq", item, max: size + 1 };
  const all = versionsOf(List<Value>(Range(0, size)), (list) => [
    ...[list.push(7), list.push(-1), list.pop(), list.shift()],
    ...[list.set(0, -1), list.set(list.size >> 1, -1), list.slice(0, 64)],
  ]);
  const arrays = all.map((list) => list.toArray());
  for (const [at, one] of all.entries()) {
    const items = arrays[at]!;
    const prefixes = arrays.map((other) => [...items, "end"].findIndex((value, index) => value !== other[index]));
    expect(all.map((other) => commonPrefix(one, other))).toEqual(prefixes);
    expect(all.map((other) => equal(one, other))).toEqual(all.map((other) => is(one, other)));
    expect(fits(type, one)).toBe(one.size <= size + 1 && items.every(isItem));
  }
});

it.each(sizes.slice(0, 5))("compares and checks versions of a set and a map of %i items", (size) => {
  const [setType, mapType]: [Type, Type] = [
    { kind: "set", item },
    { kind: "map", key: { kind: "int", low: 0, high: size - 1 }, value: item },
  ];
  const sets = versionsOf(ImmutableSet<Value>(Range(0, size)), (set) => [
    set.add(-1),
    set.add(4096),
    set.add(1),
    set.delete(1),
  ]);
  for (const one of sets) {
    expect(sets.map((other) => [equal(one, other), isSubset(one, other)])).toEqual(
      sets.map((other) => [is(one, other), one.isSubset(other)]),
    );
    expect(fits(setType, one)).toBe(one.every(isItem));
  }
  const first = ImmutableMap<Value, Value>(Range(0, size).map((key) => [key, 0] as [Value, Value]));
  const maps = versionsOf(first, (map) => [map.set(1, -1), map.set(1, 0), map.set(-1, 0), map.delete(0)]);
  for (const one of maps) {
    expect(maps.map((other) => equal(mapValue(one), mapValue(other)))).toEqual(maps.map((other) => is(one, other)));
    expect(fits(mapType, mapValue(one))).toBe(
      one.size === size && one.every((value, key) => isItem(value) && first.has(key)),
    );
  }
});

it("visits only the parts that an update has copied", () => {
  const [list, set] = [List(Range(0, 5000)), ImmutableSet(Range(0, 5000))];
  expect(sharedPrefix(list, list.push(0))).toBe(4992);
  expect(unsharedKeys(set, set.add(5000))).toEqual([5000]);
  const passed = new WeakSet();
  let visits = 0;
  for (const one of [list, list.push(0)]) allItemsPass(one, passed, () => ++visits > 0);
  for (const one of [set, set.add(5000)]) allEntriesPass(one, passed, () => ++visits > 0);
  expect(visits).toBe(5000 + 9 + 5000 + 1);
});
