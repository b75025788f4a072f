/**
 * Tests a crash between two steps: the state that `recover` builds from the disk is compared with the model before the
 * next step.
 */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const node: Process = {
  recover: ({ done = false }) => ({ done, closed: done }),
  step: ({ done }, { type }) =>
    type === "finish" && !done ? { state: { done: true, closed: true }, store: { done: true } } : undefined,
};

it("accepts code that recovers the same state as the model", async () => {
  expect((await lockstep("recovery.spec", { Node: node })).pairs).toBe(6);
});

it("finds memory that is not recovered", async () => {
  const forgetful: Process = { ...node, recover: ({ done = false }) => ({ done, closed: false }) };
  const report = await failureOf("recovery.spec", { Node: forgetful });
  expect(report).toContain("✗ the code recovers to a state that the model does not allow    2 steps, shortest");
  expect(report).toContain("n.closed  False     True");
});
