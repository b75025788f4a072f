/**
 * Tests that the fast representations of sets (bit masks, and sizes for grow-only sets) give the same verdicts as the
 * interpreter.
 */
import { expect, it } from "vitest";
import { checkHistory, locateViolation, type Operation } from "../../../../src/traces/histories/index.ts";
import { standardSample } from "../../../sample.ts";
import { objectOf, specified } from "../../../unit/traces/histories/objects.ts";
import { history, setHistoryTests } from "./history-sets.suite.ts";

it("decides a long history with hundreds of pending insertions in a few configurations each", () => {
  const operations = history(1, 1500, true);
  const question = (some: readonly Operation[]) => ({ object: objectOf("set", some), maxConfigurations: 5000 });
  expect(checkHistory(operations, question(operations)).verdict).toBe("linearizable");
});

it("finds the first read that lacks an element, after many pending insertions", () => {
  const whole = history(1, 300, true);
  const lost = whole.findLast(({ call, outcome }, at) => at < 250 && call.name === "add" && outcome === "ok")!;
  const operations = whole.map((one) =>
    Array.isArray(one.result) ? { ...one, result: one.result.filter((item) => item !== lost.call.value) } : one,
  );
  const reads = operations.filter(({ result }) => result !== undefined).sort((a, b) => a.end - b.end);
  const result = checkHistory(operations, { object: objectOf("set", operations) });
  expect(result.partitions[0]?.violation?.exact).toBe(false);
  const { violation } = locateViolation(result, operations, specified("set").objectFor).partitions[0]!;
  expect(violation).toMatchObject({ exact: true, operation: reads.find(({ begin }) => begin > lost.end) });
  expect(violation?.unplaced[0]?.reasons[0]).toMatch(new RegExp(`also holds .*\\b${lost.call.value}\\b`));
});

it("names the element that is missing from a read", () => {
  const operations = [1, 2, undefined].map(
    (value, at): Operation => ({
      client: "c",
      ...(value ? { call: { name: "add", value } } : { call: { name: "read" }, result: [2] }),
      outcome: "ok",
      begin: 2 * at,
      end: 2 * at + 1,
      firstLine: at + 1,
    }),
  );
  const violation = checkHistory(operations, { object: objectOf("set", operations) }).partitions[0]?.violation;
  expect(violation?.order.map(({ state }) => state)).toEqual(["the set holds 1", "the set holds 1, 2"]);
  expect(violation?.unplaced[0]?.reasons).toEqual(["the set also holds 1"]);
});

setHistoryTests(standardSample);
