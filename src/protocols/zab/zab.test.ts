/**
 * Tests a server that has promised a later epoch than its leader's. Small searches do not reach this case, and it is
 * rare in simulated runs.
 */
import { effectsOf, type NodeContext, type Process } from "lockstep";
import { expect, it } from "vitest";
import { server } from "./server.ts";

const { recover, step } = server as Process;
const me: NodeContext = {
  name: "s1",
  peers: ["s2", "s3"],
  nodes: { Server: ["s1", "s2", "s3"] },
  names: {},
  parameters: {},
};

/** Returns the state of s1 after these inputs, and the messages that it sent for the last one. */
function after(disk: object, ...inputs: readonly object[]) {
  let state = recover(disk, me);
  let sent: readonly object[] = [];
  for (const input of inputs) {
    const steps = [step(state, input, me) ?? []].flat();
    state = steps[0]?.state ?? state;
    ({ sent } = effectsOf({ steps }));
  }
  return { ...state, sent };
}

it("rejects a leader whose epoch is older than its promise", () => {
  const offered = (epoch: number) =>
    after({ acceptedEpoch: 2 }, { type: "follow", other: "s2" }, { type: "NewLeader", from: "s2", epoch, history: [] });
  expect(offered(1)).toMatchObject({ phase: "Discovery", currentEpoch: 0, sent: [] });
  expect(offered(2)).toMatchObject({ currentEpoch: 2, sent: [{ type: "AckLeader" }] });
});

it("makes the leader step down and propose a later epoch", () => {
  const [lead, ahead] = [{ type: "lead" }, { type: "CEpoch", from: "s3", epoch: 2 }];
  const first = [lead, { type: "CEpoch", from: "s2", epoch: 0 }, ahead];
  expect(after({}, ...first)).toMatchObject({ phase: "Election", acceptedEpoch: 1 });
  expect(after({}, ...first, lead, ahead).sent).toEqual([{ type: "NewEpoch", to: "s3", epoch: 3 }]);
});
