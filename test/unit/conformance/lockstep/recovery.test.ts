/** A crash between two steps: what `recover` makes of the disk is compared before anything else happens. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const node: Process = {
  recover: ({ done = false }) => ({ done, closed: done }),
  step: ({ done }, { type }) =>
    type === "finish" && !done ? { state: { done: true, closed: true }, store: { done: true } } : undefined,
};

it("recovers as the model does", async () => {
  expect((await lockstep("recovery.spec", { Node: node })).pairs).toBe(6);
});

it("finds memory that is not recovered", async () => {
  const forgetful: Process = { ...node, recover: ({ done = false }) => ({ done, closed: false }) };
  const card = await failureOf("recovery.spec", { Node: forgetful });
  expect(card).toContain("✗ the code does not recover as the model does    2 steps, shortest");
  expect(card).toContain("n.closed  False     True");
});
