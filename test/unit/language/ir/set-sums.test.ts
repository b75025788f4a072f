/** Tests the error for a `sum` over a set in which equal values from different places merge. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

const errorsIn = (total: string) =>
  diagnose(`model M process Node as n[1..2] ordered { durable balance: 0..3 = 1 }
    state ids: Set<1..3> = {} state paid: Set<(Node, 0..3)> = {} param weight = { i: 1 for i in 1..3 }
    define balances = { p.balance for p in Node } step invariant I: (${total}) <= 9`);

it.each([
  "sum({ p.balance for p in Node })",
  "sum({ weight[i] for i in ids })",
  "sum({ amount for (_, amount) in paid })",
  "sum({n1.balance, n2.balance})",
  "sum(balances)",
  "sum(old(balances))",
  "let all = balances in sum(all)",
])("reports that %s merges equal values", (total) => {
  expect(errorsIn(total)).toMatchObject([{ message: expect.stringContaining("added only once") }]);
});

it.each([
  "sum(p.balance for p in Node)",
  "sum(v for v in balances)",
  "sum(ids)",
  "sum({1, 2, 3})",
  "sum({ i for i in ids where weight[i] > 0 })",
  "sum({ 2 * i for i in ids })",
])("accepts %s", (total) => {
  expect(errorsIn(total)).toEqual([]);
});
