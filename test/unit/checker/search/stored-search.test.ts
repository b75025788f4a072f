/** Tests the breadth-first search that stores whole states, on a binary tree of the numbers 1 to 15. */
import { expect, test } from "vitest";
import { StoredSearch } from "../../../../src/checker/search/index.ts";

function searched(limits: ConstructorParameters<typeof StoredSearch>[1]): StoredSearch {
  const search = new StoredSearch(1, limits, (number) => {
    const value = search.rows.row(number)[0]!;
    search.add(Uint32Array.of(1));
    for (const child of [2 * value, 2 * value + 1]) {
      if (child < 16) search.add(Uint32Array.of(child));
      else search.skip();
    }
  });
  search.add(Uint32Array.of(1));
  while (!search.end) search.visitNext();
  return search;
}

test("visits each state once, level by level, and counts every step", () => {
  expect(searched({ bytes: 1e9 })).toMatchObject({
    end: "complete",
    visited: 15,
    transitions: 46,
    levels: [0, 1, 3, 7],
  });
});

test("stops before the first level beyond the limit, if there is one", () => {
  expect(searched({ bytes: 1e9, levels: 3 })).toMatchObject({ end: "depth", visited: 7 });
  expect(searched({ bytes: 1e9, levels: 4 }).end).toBe("complete");
});

test("the visitor's memory counts towards the limit", () => {
  expect(searched({ bytes: 6e6, bytesPerState: 1e6 })).toMatchObject({ end: "memory", visited: 3 });
});
