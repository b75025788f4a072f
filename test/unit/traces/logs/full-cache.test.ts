/** Tests that the cache for invariants follows the available memory, and that the verdict says when it is full. */
import { expect, it } from "vitest";
import { logSummary } from "../../../../src/output/report/traces/index.ts";
import { logOf } from "./command-run.ts";
import { checkLog } from "./logs.ts";

const model = `model Journal
process Node as p {
  durable log: Seq<1..60, 60> = []
  action add { append len(log) + 1 to log }
}
invariant Sorted: forall i in 1..len(p.log), j in 1..i: p.log[j] <= p.log[i]`;
const log = logOf("Journal", ["p"], Array(60).fill({ node: "p", action: "add" }));

it.each([
  [2 ** 12, true],
  [2 ** 30, false],
])("with %i bytes, the cache is full: %s", (memory, isFull) => {
  const outcome = checkLog(model, log, { limits: { memory } });
  if (outcome.kind !== "held") throw new Error("the log was refused");
  const record = logSummary({ ...outcome, kind: "log", path: "run.jsonl", mapping: {} }).record();
  expect(/cache for invariants was full after .*--work/s.test(record.summary.next.map(({ text }) => text).join())).toBe(
    isFull,
  );
  expect([record.verdict, "cacheFullAfter" in record]).toEqual(["accepted", isFull]);
});
