/** No request disables a bundled protocol, and one that an earlier release has stored does not either. */
import type { Protocol } from "lockstep";
import { describe, expect, it } from "vitest";
import type { Sample } from "../../sample.ts";
import { subjects } from "../../unit/protocols/subjects.ts";
import { malformedRequests, operationsOn, unstorable } from "./malformed-requests.ts";
import { MemoryCluster, systemOfBundled } from "./memory-cluster.ts";

function expectService(cluster: MemoryCluster, protocol: Protocol): void {
  const results = operationsOn(protocol).map((operation) => cluster.perform(operation) ?? "refused");
  expect(results, [...cluster.problems].join("\n")).not.toContain("refused");
  if (["kv", "register"].includes(protocol.object)) expect(JSON.stringify(results[1])).toContain("4711");
}

const withCas =
  "raft raft-compaction raft-membership zab multi-paxos multi-primary primary-backup chain-replication pbft recovery registry sharded-store";

export function requestTests(sample: Sample): void {
  const names = Object.keys(subjects);

  it.each(names)(
    "%s serves ordinary requests after malformed ones, also after a restart",
    { tags: "slow" },
    async (name) => {
      const { protocol, system } = await systemOfBundled(name);
      const cluster = new MemoryCluster(protocol, system, 2 ** 16);
      for (const group of malformedRequests(protocol, system, [...unstorable, "x".repeat(2 ** 19)]))
        if (group.map((request) => cluster.request(request)).includes(undefined)) cluster.run(12);
      expectService(cluster, protocol);
      cluster.restart();
      expectService(cluster, protocol);
      expect([...cluster.problems]).toEqual([]);
    },
  );

  it.each(sample.cases(names, 4))("%s recovers from malformed requests that were stored", async (name) => {
    const { protocol, system } = await systemOfBundled(name);
    const cluster = new MemoryCluster(protocol, { ...system, requests: undefined });
    for (const group of malformedRequests(protocol, system)) {
      if (group.map((request) => cluster.request(request)).includes(undefined)) cluster.run(12);
      if (system.nodes.some(({ me }) => !cluster.stateOf(me.name))) cluster.restart();
    }
    cluster.restart(system);
    expectService(cluster, protocol);
  });

  it.each(withCas.split(" "))("%s compares structurally, but replays an earlier `cas` unchanged", async (name) => {
    const { protocol, system } = await systemOfBundled(name);
    const cluster = new MemoryCluster(protocol, { ...system, requests: undefined });
    const perform = (kind: string, fields = {}) => {
      const result = cluster.perform({ kind, key: "x", ...fields });
      cluster.run(500);
      return result.swapped ?? result.value ?? result;
    };
    const value = { a: [1], b: {} };
    perform("put", { value });
    expect(perform("cas", { expected: value, value: 2 })).toBe(false);
    cluster.restart(system);
    expect(perform("cas", { expected: { ...value, ["__proto__"]: {} }, value: 3 })).toBe(false);
    expect(perform("cas", { expected: { b: {}, a: [1] }, value: 4 })).toBe(true);
    cluster.restart();
    expect(perform("get")).toBe(4);
  });

  it.each([
    ["raft", "s3", 40],
    ["raft-membership", "s3", 40],
    ["recovery", "r3", 80],
    ...(sample.isExtended ? [["sharded-store", "n3", 800]] : []),
  ])("%s sends %s more data than fits in a message", async (name, lagging, count) => {
    const { protocol, system } = await systemOfBundled(name);
    // Without a `capacity`, a message has at most 64 KiB.
    const cluster = new MemoryCluster(protocol, { ...system, capacity: undefined }, 2 ** 14);
    cluster.kill(lagging);
    const value = "€".repeat(600);
    for (let at = 0; at < count; at++) cluster.perform({ kind: "put", key: `k${at}`, value });
    cluster.restart();
    expectService(cluster, protocol);
    cluster.run(2000);
    expect([...cluster.problems]).toEqual([]);
    expect(JSON.stringify(cluster.stateOf(lagging)).split(value).length).toBeGreaterThan(40);
  });

  describe("a refusal names the problem:", () => {
    const command = (fields: object) => ({
      type: "clientRequest",
      value: { client: "a", sequence: 1, operation: { kind: "get", key: "x" }, ...fields },
    });
    it.each([
      ['`value.operation.kind` must be one of "get", "put", "cas", but is "x"', command({ operation: { kind: "x" } })],
      ["`value.operation` must be an object, but is missing", command({ operation: undefined })],
      ["`value.sequence` must be an integer", command({ sequence: 1.5 })],
      ['names no node, but is "s2"', command({ client: "s2" })],
      ["nested more than 80 levels", command({ more: JSON.parse(`${"[".repeat(1e5)}${"]".repeat(1e5)}`) })],
      ["the limit is 32768", command({ operation: { kind: "get", key: "x".repeat(40_000) } })],
      ['there is no request "constructor"', { type: "constructor" }],
    ])("%s", async (problem, request) => {
      const { protocol, system } = await systemOfBundled("raft");
      const cluster = new MemoryCluster(protocol, system, 2 ** 14);
      expect(cluster.request({ to: "s1", message: { ...request, from: "a" } })).toContain(problem);
    });
  });

  it("jobs refuses a split, and aborts a job with an output, that fits in no message", async () => {
    const { protocol, system } = await systemOfBundled("jobs");
    const cluster = new MemoryCluster(protocol, system, 2 ** 14);
    const upload = (id: string, all: string) => {
      const job = { type: "upload", from: "a", id, program: "wordcount", lengths: [0, ...Array(4).fill(all.length)] };
      for (let offset = 0; offset < 4 * all.length; offset += 20_000)
        cluster.request({
          to: "master",
          message: { ...job, offset, text: all.repeat(4).slice(offset, offset + 20_000) },
        });
    };
    upload("split", "x".repeat(70_000));
    upload("output", '"x'.repeat(20_000));
    cluster.run(100);
    expect(cluster.stateOf("master").jobs).toMatchObject([
      { id: "output", error: expect.stringContaining("--max-data") },
    ]);
    expectService(cluster, protocol);
  });
}
