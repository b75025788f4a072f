/** The linear algebra behind laws. */
import { expect, it } from "vitest";
import { equalitiesOf, inequalitiesOf } from "../../../src/lemmas/laws/linear.ts";

it("expresses a column by earlier ones", () => {
  const rows = [0, 1, 2, 3].map((x) => [1, x, 10 - 2 * x, x * x]);
  expect(equalitiesOf(rows, 4)).toEqual([[-10, 2, 1, 0]]);
});

it("finds the sum that a cycle keeps and a loss lowers", () => {
  const cycle = [0, 1, 2].map((from) => [0, 0, 0].with(from, -1).with((from + 1) % 3, 1));
  const all = equalitiesOf([], 3);
  expect(inequalitiesOf([[0, -1, 0], ...cycle], all)).toEqual([[-1, -1, -1]]);
  expect(inequalitiesOf([[0, -1, 0], ...cycle, [1, 0, 0]], all)).toEqual([]);
});
