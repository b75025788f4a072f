/** Tests `abridged` against the JSON of the whole value. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { abridged } from "../../../../src/base/support/index.ts";

it("keeps the start of the JSON of any data", () => {
  const data = fc.anything({ withDate: true, withTypedArray: true, withSparseArray: true, maxDepth: 3 });
  const property = fc.property(data, fc.integer({ min: 1, max: 40 }), (value, length) => {
    expect(JSON.stringify(abridged(value, length))?.slice(0, length)).toBe(JSON.stringify(value)?.slice(0, length));
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

it("copies only that start", () => {
  const rows = Array(1000).fill({ tags: new Set(["a".repeat(1000)]), body: Buffer.alloc(1000) });
  expect(abridged(rows, 10)).toEqual([{ tags: ["a".repeat(10)] }]);
});

it("refuses a cycle", () => {
  const list = [];
  list.push({ list });
  expect(() => abridged(list, 10)).toThrow("cycle");
});
