/** Tests the table of steps in a narrow terminal. */
import { expect, test } from "vitest";
import { codeStepLines } from "../../../../src/output/report/conformance/code/divergence.ts";
import { createPaint, displayWidth, wrap } from "../../../../src/output/report/index.ts";

const row = (number: number, what: string, ...changes: string[]) => ({
  number,
  who: "shop/1",
  what,
  actions: ["orders.ts:120"],
  changes,
  sent: [],
});
const begin = row(1, "begin");
const update = row(
  2,
  "update payments set captured_cents = captured_cents + 500 where order_id = 1",
  "payments[order_id=1].captured_cents: 0 → 500",
  "finishes",
);
const linesOf = (rows, width: number, avoidsBreaks) =>
  codeStepLines(rows, { actionsHeading: "source", eventWidth: 60, avoidsBreaks }, createPaint(false), width);

test("changes go below their step instead of being broken", () => {
  expect(linesOf([begin, update], 80, "within words")).toEqual([
    "  #  who     what happens                                          source",
    "  1  shop/1  begin                                                 orders.ts:120",
    "  2  shop/1  update payments set captured_cents = captured_cents   orders.ts:120",
    "               + 500 where order_id = 1",
    "             ↳ payments[order_id=1].captured_cents: 0 → 500 · finishes",
  ]);
});

test("changes keep their column if nothing has to break", () => {
  expect(linesOf([begin, row(2, "commit", "finishes")], 80, "between words")[2]).toMatch(/commit .* finishes$/);
  expect(linesOf([update], 130, "within words")[0]).toContain("what changed");
});

test.each([60, 72, 80, 100, 120])("every word stays whole in %i columns", (width) => {
  const lines = linesOf([begin, update], width, "within words");
  expect(Math.max(...lines.map(displayWidth))).toBeLessThanOrEqual(width);
  const words = [update.what, ...update.changes].join(" ").split(" ");
  expect(lines.join(" ").split(" ")).toEqual(expect.arrayContaining(words));
});

test("a list without spaces breaks after a comma", () => {
  expect(wrap("id,customer,captured_cents,status", 20)).toEqual(["id,customer,", "captured_cents,", "status"]);
});

test("a long table becomes paragraphs", () => {
  const rows = Array.from({ length: 9 }, (_none, at) => row(at + 1, "pay", "a: 0 → 1", "b: 0 → 1", "c: 0 → 1"));
  expect(linesOf(rows, 80, undefined).at(-1)).toBe(
    "  9  shop/1  pay  source: orders.ts:120 · a: 0 → 1 · b: 0 → 1 · c: 0 → 1",
  );
  expect(linesOf(rows.slice(1), 80, undefined)).toHaveLength(25);
});
