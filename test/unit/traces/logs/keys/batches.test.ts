/** Tests lines that hold several events with their own times. */
import { expect, it } from "vitest";
import type { Mapping } from "../../../../../src/index.ts";
import { conformWithOfferedGrow, outcomeOf } from "../../../../conform-result.ts";
import { eventsOf, orderModel, outcomes } from "./order-logs.ts";

const checkLines = (lines: readonly string[], mapping: Mapping) =>
  conformWithOfferedGrow(
    orderModel,
    { lines: lines.map((batch) => ({ batch })) },
    { mapping: { read: ({ batch }) => eventsOf("a", batch) as never, ...mapping } },
  );

it.each([
  ["create:5@0 pay:5@14 ship@10", { lag: 4 }, "accepted"],
  ["create:5@0 pay:5@14 ship@10", { lag: 3 }, "rejected"],
  ["ship@20 pay:5@10 create:5@0", { lag: 0 }, "accepted"],
  ["create:5@0 ship@10 pay:5@10", { lag: 0 }, "rejected"],
  ["create:5@0 pay:5@10 ship@10", { lag: 0 }, "accepted"],
  ["create:5@0 ship@10 pay:5@11", { lag: 5, ordered: "file" }, "rejected"],
  ["create:5@0#1 ship@10#2 pay:5@11#3", { lag: 5 }, "rejected"],
] as const)("decides the batch %s with %o like separate lines", async (batch, mapping, verdict) => {
  const [batched, split] = [await checkLines([batch], mapping), await checkLines(batch.split(" "), mapping)];
  expect([outcomeOf(batched), outcomeOf(split)]).toEqual([verdict, verdict]);
  expect(batched.warnings?.length).toBe(split.warnings?.length);
});

it("keeps the order of a line whose events share its time", async () => {
  expect(outcomes(await checkLines(["create:5@0", "ship@10 pay:5@10"], { lag: 5 }))).toEqual({ a: "rejected" });
});

it("excuses a batch that began before the window", async () => {
  const result = await checkLines(["pay:5@0 ship@1"], { lag: 5, window: 10 });
  expect(result).toMatchObject({ keys: { unchecked: 1 } });
});

it("shows the time of each event instead of the batch, and the lag that it needs", async () => {
  const { report, failures } = await checkLines(["create:5@0 pay:5@30 ship@10"], { lag: 5 });
  expect(report).toMatch(/create\(cents: 5\) +log:1 at time 0\n +✗ ship +log:1 at time 10\n.*`lag: 20`/s);
  expect(report).not.toContain("batch");
  expect(failures[0]!.example.steps.at(-1)).toEqual({ action: "ship", file: "log", line: 1, time: 10 });
});

it("keeps that order whatever the times of other keys in the line", async () => {
  const read = () => [...eventsOf("a", "create:5@0 ship@0 pay:5@0"), ...eventsOf("b", "create:5@1")] as never;
  expect(outcomes(await checkLines([""], { lag: 0, read }))).toMatchObject({ a: "rejected" });
});
