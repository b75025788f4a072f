/**
 * Tests code whose state grows without bound, on lossy queues. It is explored up to the model's bounds. Its commands
 * are objects, its log has a different name than in the model, and it writes one entry at a time.
 */
import { expect, it } from "vitest";
import { lockstep, type Process, type Processes } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const shows = { log: (state: { readonly entries: readonly object[] }) => state.entries };
const leader: Process = {
  shows,
  recover: ({ entries = [] }) => ({ entries, waiting: false }),
  step(state, { type, command }, { nodes }) {
    if (type === "Done") return { state: { ...state, waiting: false } };
    if (type !== "write" || state.waiting) return undefined;
    return {
      state: { entries: [...state.entries, command], waiting: true },
      append: { entries: [command] },
      send: { type: "Append", command, to: nodes.Follower },
    };
  },
};
const follower: Process = {
  shows,
  recover: ({ entries = [] }) => ({ entries }),
  step: ({ entries }, { type, command, from }) =>
    type === "Append"
      ? { state: { entries: [...entries, command] }, append: { entries: [command] }, send: { type: "Done", to: from } }
      : undefined,
};
const options = { grow: ["MaxLog"], values: { Command: (n: number) => ({ key: "x", value: n }) } };

it("accepts code on queues with losses and crashes, up to the model's bounds", async () => {
  const both = { Leader: leader, Follower: follower };
  const report = await lockstep("replicated-log.spec", both, options);
  // There is one product state per model state, so the code exercises the whole model.
  expect(report).toMatchObject({ pairs: 151, steps: 143, cut: 60, unsent: 0, never: [] });
  const alone: readonly Processes[] = [{ Leader: leader }, { Follower: follower }];
  for (const one of alone) expect((await lockstep("replicated-log.spec", one, options)).pairs).toBe(151);
});

it("finds a bug at the edge of the bounds", async () => {
  const forgetful: Process = {
    ...leader,
    step(state, input, me) {
      const step = leader.step(state, input, me);
      return state.entries.length === 2 && step && "append" in step ? { ...step, append: {} } : step;
    },
  };
  const report = await failureOf("replicated-log.spec", { Leader: forgetful, Follower: follower }, options);
  expect(report).toContain("leader.log");
});
