/** Tests the transactions of a trace with idle stretches. */
import { expect, test } from "vitest";
import { statementSpans } from "../../../../src/output/view/conform/statement-spans.ts";

const call = { from: "worker", to: "db", method: "send", statement: { session: "worker", connection: 1 } };
const statement = (inTransaction: boolean) => ({ event: { kind: "arrive", call, result: { inTransaction } } });
const idle = (...folded: object[]) => ({ event: { kind: "idle" }, folded });

test.each([
  ["ends in it", [statement(true), idle(statement(false), statement(true), statement(false)), statement(false)], 1, 2],
  ["begins in it", [idle(statement(true)), statement(true), statement(false)], 2, 3],
  ["outlasts it", [statement(true), idle(statement(true)), statement(false)], 1, 3],
])("an idle stretch and a transaction that %s", (_, steps, begin, end) => {
  const lanes = steps.map((step) => ("folded" in step ? undefined : "worker"));
  expect(statementSpans(steps as never, lanes)).toMatchObject([{ kind: "transaction", client: "worker", begin, end }]);
});
