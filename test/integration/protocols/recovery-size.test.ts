/** Tests `recovery` with more data than a lock-step search can hold, and the settings for which its time bound is checked. */
import { effectsOf } from "lockstep";
import { expect, it } from "vitest";
import { sizeOf } from "../../../src/protocols/recovery/checkpoint.ts";
import { contentOf } from "../../../src/protocols/recovery/contract.ts";
import protocol from "../../../src/protocols/recovery/index.ts";
import { replica } from "../../../src/protocols/recovery/replica.ts";
import { emptyDisk } from "../../../src/protocols/recovery/storage.ts";
import { modelOf } from "../../e2e/models/model.ts";

const ChunkSize = 20_000;

/** One of two replicas, of which only r1 is a member. */
function createReplica(name: string) {
  const nodes = { Replica: ["r1", "r2"] };
  const me = { name, peers: [], nodes, parameters: { ...protocol.runs, Copies: 1, ChunkSize } };
  const config = { epoch: 1, primary: "r1", members: { r1: "r1", r2: null } };
  const node = {
    state: replica.recover({ ...emptyDisk(me), disk: name, config }, me),
    written: 0,
    take(input: object) {
      const steps = [replica.step(node.state, input, me) ?? []].flat();
      node.state = steps[0]?.state ?? node.state;
      for (const { store, append } of steps) node.written += JSON.stringify([store, append]).length;
      return effectsOf({ steps }).sent;
    },
    put(count: number, keys: number, size = 1000) {
      for (let done = 0; done < count; done++) {
        const sequence = node.state.committed + 1;
        const value = String(sequence).padEnd(size);
        node.take({
          type: "request",
          request: { client: "c", sequence, kind: "put", key: `k${sequence % keys}`, value },
        });
        node.take({ type: "truncate" });
      }
    },
  };
  return node;
}

it.each([200, 2000])("writes a bounded multiple of each value, and keeps one of the store, with %i keys", (keys) => {
  const primary = createReplica("r1");
  primary.put(3 * keys, keys);
  expect(primary.written).toBeLessThan(5 * 3 * keys * 1000);
  expect(sizeOf(primary.state.segments)).toBeLessThan(3 * keys * 1000);
});

it("transfers a large checkpoint in small messages, despite duplicates and new checkpoints", () => {
  const [primary, standby] = [createReplica("r1"), createReplica("r2")];
  primary.put(1000, 1000);
  let fetch = standby.take({ type: "heartbeat" }).at(-1);
  for (let round = 0; round < 100 && standby.state.committed === 0; round++) {
    if (round < 20) primary.put(32, 10, 1);
    primary.take({ type: "checkpoint", from: "c" });
    const [chunk] = primary.take({ ...fetch, from: "r2" });
    expect(JSON.stringify(chunk).length).toBeLessThan(3 * ChunkSize);
    [fetch] = standby.take(chunk);
    standby.take(chunk);
  }
  expect(contentOf(standby.state.service)).toEqual(contentOf(primary.state.service));
});

it.each([
  [30_000, 1],
  [300_000, 3],
])("with 32 values of %i bytes, suspects a peer at timeout %i since its last message", (size, timeouts) => {
  const node = createReplica("r1");
  node.put(32, 32, size);
  node.take({ type: "Install", config: { epoch: 2, primary: "r2", members: { r1: "r1", r2: "r2" } } });
  const expire = (count: number) =>
    Array.from({ length: count }, () => node.take({ type: "suspect", peer: "r2" })).flat();
  expect(expire(timeouts - 1)).toEqual([]);
  node.take({ type: "Commit", from: "r2", epoch: 2, position: 32 });
  expect(expire(timeouts - 1)).toEqual([]);
  expect(expire(1)).toMatchObject([{ type: "Propose" }]);
});

it("checks the time bound and its refinement for the settings of a cluster", () => {
  const settingsOf = (name: string) =>
    Object.fromEntries(
      modelOf(`models/${name}.spec`, { config: "default" }).parameters.map(({ name, shown }) => [name, Number(shown)]),
    );
  const { Parts, Interval } = protocol.runs;
  const tick = 300;
  expect(settingsOf("recovery-failover")).toMatchObject({ Parts, Interval });
  expect(settingsOf("recovery-timed")).toMatchObject({ Parts, Interval, Timeout: protocol.waits.silence[1] / tick });
  expect(protocol.waits.heartbeat[1]).toBeLessThanOrEqual(tick);
});
