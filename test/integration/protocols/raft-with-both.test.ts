/** Tests that client sessions survive snapshots combined with membership changes. */
import { effectsOf, type NodeContext, type Step, simulate } from "lockstep";
import { expect, it } from "vitest";
import { command } from "../../../src/protocols/raft/inputs.ts";
import both from "./raft-with-both/index.ts";

const server = both.processes.Server!;
const servers = ["s1", "s2", "s3"];

/** Creates a cluster whose only initial member is s1. Messages arrive immediately, and no time passes. */
function clusterOf(method: string) {
  const meOf = (name: string): NodeContext => ({
    name,
    names: { Server: name },
    peers: servers.filter((other) => other !== name),
    nodes: { Server: servers },
    parameters: { method, Founders: 1 },
  });
  const states = new Map(servers.map((name) => [name, server.recover({}, meOf(name))]));
  /** Delivers a request, runs until the cluster is idle, and returns all messages sent. */
  function give(first: string, request: object): readonly object[] {
    const queue = [{ ...request, from: "client", to: first }];
    for (const { to, ...input } of queue) {
      if (!states.has(to)) continue;
      const steps: readonly Step[] = [server.step(states.get(to), input, meOf(to)) ?? []].flat();
      for (const { state } of steps) if (state) states.set(to, state);
      const { sent, timers } = effectsOf({ steps });
      for (const next of [...sent, ...timers.filter(({ after }) => after === 0)]) queue.push({ to, ...next, from: to });
    }
    return queue;
  }
  return { states, give };
}

it.each(["SingleServer", "JointConsensus"])(
  "a leader that joined through a snapshot has the client's session: %s",
  (method) => {
    const { states, give } = clusterOf(method);
    const swap = { type: "clientRequest", value: command(1) };
    const swapped = expect.objectContaining({ type: "done", result: { kind: "swapped", swapped: true } });
    give("s1", { type: "timeout" });
    expect(give("s1", swap)).toContainEqual(swapped);

    const sent = servers.flatMap(() => give("s1", { type: "reconfigure", members: ["s2", "s3"] }));
    expect(sent).toContainEqual(expect.objectContaining({ type: "InstallSnapshot", to: "s2" }));
    states.delete("s1");
    give("s3", { type: "silence" });
    give("s2", { type: "timeout" });
    expect(states.get("s2")).toMatchObject({ role: "Leader", configuration: [["s2", "s3"]] });
    // If the command were executed a second time, the swap would fail.
    expect(give("s2", swap)).toContainEqual(swapped);
  },
);

it("is linearizable in simulated runs", { tags: "slow" }, async () => {
  let installed = 0;
  const counting: typeof both.contract = {
    ...both.contract,
    "snapshots with a configuration are counted": ({ input }) => {
      if (input?.snapshot?.configuration) installed++;
      return undefined;
    },
  };
  await simulate({ ...both, contract: counting }, { seeds: 15, sizes: [], validate: "none" });
  expect(installed).toBeGreaterThan(0);
});
