/** A map remembers the key that was updated to make it, as a shortcut for equality. This compares it with the entries. */
import { Map as ImmutableMap } from "immutable";
import { expect, it } from "vitest";
import { mapValue, none, some, type Value } from "../../../../src/checker/interpreter/values/values.ts";

it("compares updated maps as it compares their entries", () => {
  const first = mapValue(ImmutableMap<Value, Value>([0, 1].map((key) => [key, none])));
  const updates = (map: typeof first) => [0, 1].flatMap((key) => [none, some(1)].map((value) => map.with(key, value)));
  const children = updates(first);
  const all = [first, ...children, ...children.flatMap(updates)];
  for (const one of all) for (const other of all) expect(one.equals(other)).toBe(one.entries.equals(other.entries));
  expect(children.map((child) => child.keyUpdatedFrom(first))).toEqual([0, 0, 1, 1]);
  expect(children[0]!.keyUpdatedFrom(children[1]!)).toBeUndefined();
});
