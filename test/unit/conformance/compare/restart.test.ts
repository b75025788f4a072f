/**
 * Tests a crash in the middle of a step, and an immediate restart. The model must either lose the unsent messages or
 * send them again.
 */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { failureOf } from "./failure.ts";

const finished = { type: "Finished", to: "monitor" };
const node: Process = {
  recover: ({ done = false }) => ({ done, closed: done }),
  step({ done }, { type }) {
    if (type === "restart") return done ? { send: finished } : undefined;
    return type === "finish" && !done
      ? { state: { done: true, closed: true }, store: { done: true }, send: finished }
      : undefined;
  },
};

const crashes = { "crash.total": 1, "restart.total": 0 };
const restarts = { "crash.total": 0, "restart.total": 2 };

it("accepts code that recovers the same state as the model", async () => {
  const { states } = await check(new URL("restart.spec", import.meta.url));
  expect(await lockstep("restart.spec", { Node: node }, { set: crashes })).toMatchObject({ pairs: states, unsent: 0 });
});

it("restarts a node immediately if the model has `fault restart`", async () => {
  expect(await lockstep("restart.spec", { Node: node }, { set: restarts })).toMatchObject({ unsent: 0, never: [] });
});

it.each([
  [crashes, "finish · crash"],
  [restarts, "n.closed  False     True"],
])("finds memory that is not recovered, with %o", async (set, found) => {
  const forgetful: Process = { ...node, recover: ({ done = false }) => ({ done, closed: false }) };
  expect(await failureOf("restart.spec", { Node: forgetful }, { set })).toContain(found);
});

it("finds a step that a restart leaves half done", async () => {
  const silent: Process = {
    ...node,
    step: (state, input, me) => (input.type === "restart" ? undefined : node.step(state, input, me)),
  };
  expect(await failureOf("restart.spec", { Node: silent }, { set: restarts })).toMatch(/messages in flight/);
});
