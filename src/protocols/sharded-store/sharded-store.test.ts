/** Tests what the lock-step searches leave out: the spread of the ring, changes of members in long runs, and wiped disks. */
import { type Client, effectsOf, type NodeContext, simulate } from "lockstep";
import { describe, expect, it } from "vitest";
import shardedStore from "./index.ts";
import { node } from "./node.ts";
import { shardOf, successors } from "./ring.ts";
import type { Operation } from "./store.ts";
import { workload } from "./workload.ts";

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

describe("the ring", () => {
  const nodes = ["n1", "n2", "n3", "n4", "n5"];
  const primaries = (members: readonly string[]) => upTo(500).map((shard) => successors(shard, 500, members)[0]);

  it("spreads keys over the shards, and shards over the nodes", () => {
    const shards = upTo(800).map((key) => shardOf(`user${key}`, 8));
    for (const shard of upTo(8)) expect(shards.filter((one) => one === shard).length).toBeGreaterThan(70);
    const owners = primaries(nodes);
    for (const name of nodes) expect(owners.filter((one) => one === name).length).toBeGreaterThan(60);
  });

  it("moves shards only to a node that joins, and takes them from every other node", () => {
    const [before, after] = [primaries(nodes.slice(0, 4)), primaries(nodes)];
    expect(new Set(after.filter((owner, at) => owner !== before[at]))).toEqual(new Set(["n5"]));
    expect(new Set(before.filter((owner, at) => owner !== after[at])).size).toBe(4);
  });
});

it("stays linearizable while nodes join and leave", async () => {
  function* changing(operation: Operation, client: Client) {
    const { nodes, random } = client;
    const request = { type: random() < 0.5 ? "join" : "leave", node: nodes.Node![Math.floor(random() * 4)] };
    if (random() < 0.3) yield { to: "controller", request, within: 5 };
    return yield* workload(operation, client);
  }
  const protocol = { ...shardedStore, runs: { ...shardedStore.runs, Nodes: 4, Shards: 2 }, workload: changing };
  const { operations } = await simulate(protocol, { seeds: 3, sizes: [], validate: "none" });
  expect(operations).toBeGreaterThan(30);
});

describe("a node whose disk was wiped", () => {
  const me = { name: "n1", nodes: { Node: ["n1", "n2"] }, parameters: { Shards: 1 } } as unknown as NodeContext<never>;
  function sentOn(input: object): readonly string[] {
    const before = node.recover({}, me);
    const steps = [node.step(before, { from: "controller", ...input } as never, me) ?? []].flat();
    return effectsOf({ me, before, input, steps, after: before } as never).sent.map(({ type }) => type);
  }

  it("does not report until it is out of its groups", () => {
    expect(sentOn({ type: "Configure", placements: { 1: { epoch: 3, group: ["n2", "n1"] } } })).toEqual([]);
    expect(sentOn({ type: "Configure", placements: { 1: { epoch: 4, group: ["n2"] } } })).toEqual(["Report"]);
  });

  it("does not hand over an empty shard", () => {
    const handOver = { type: "HandOver", shard: 1, epoch: 4, group: ["n2"] };
    expect(sentOn({ ...handOver, activeEpoch: 3 })).toEqual([]);
    expect(sentOn({ ...handOver, activeEpoch: 0 })).toEqual(["Copy", "Report"]);
  });
});
