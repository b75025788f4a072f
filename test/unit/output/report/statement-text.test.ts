/** Tests how a trace abbreviates long SQL. */
import { expect, test } from "vitest";
import { statementText } from "../../../../src/output/report/explore/statement-text.ts";

const textOf = (text: string, width?: number) =>
  statementText({ text, parameters: ["7"], session: "shop", connection: 1 }, String, width);

test("generated aliases and lists of columns are left out", () => {
  const columns = ["id", "status", "total", "paid", "customer", "created"].map(
    (name) => `"Order"."${name}" AS "Order_${name}"`,
  );
  const select = (count: number) =>
    textOf(`SELECT ${columns.slice(0, count).join(", ")} FROM "orders" "Order" WHERE "Order"."id" = $1`);
  expect(select(3)).toBe("SELECT Order.id, Order.status, Order.total FROM orders Order WHERE Order.id = 7");
  expect(select(6)).toBe("SELECT Order.id, … FROM orders Order WHERE Order.id = 7");
});

test("a long statement keeps its condition, and whole words", () => {
  const sql = `update orders set ${"captured_cents = 0, ".repeat(20)}paid = 0 where id = $1`;
  const text = textOf(sql);
  expect(text.length).toBeLessThanOrEqual(200);
  expect(text).toMatch(/^update orders set .* … .* where id = 7$/);
  expect(text.split(" ").filter((word) => !sql.split(" ").includes(word))).toEqual(["…", "7"]);
  expect(textOf(sql, 40)).toBe("update orders set captured_cents = 0, …");
});
