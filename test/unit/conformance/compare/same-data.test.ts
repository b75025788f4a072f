/** Tests `isSame`, the structural equality of plain data. */
import { Map as ImmutableMap } from "immutable";
import { isSame, persistentMap } from "lockstep";
import { expect, it } from "vitest";

it.each([
  [{ a: [1], b: 2 }, { b: 2, a: [1], c: undefined }, true],
  [new Set([1, 2]), new Set([2, 1]), true],
  [ImmutableMap({ a: [1], b: 2 }), ImmutableMap({ b: 2, a: [1] }), true],
  [{ a: 1 }, { a: 1, b: null }, false],
  [[1, 2], [2, 1], false],
  [[], {}, false],
  [persistentMap([["constructor", 1]]), persistentMap([["constructor", 2]]), false],
  [persistentMap([[1, true]]), persistentMap([["1", true]]), false],
  [ImmutableMap([[{ a: 1 }, true]]), ImmutableMap([[{ a: 2 }, true]]), false],
  [new Map([[1, 2]]), new Map([[1, 3]]), false],
])("isSame(%o, %o) is %s", (one, other, answer) => {
  expect([isSame(one, other), isSame(other, one)]).toEqual([answer, answer]);
});
