/** Tests that the cost of applying an entry does not grow with the size of Raft's snapshot. */
import { expect, it } from "vitest";
import protocol from "../../../src/protocols/raft-compaction/index.ts";

it("does not list the snapshot's keys to apply an entry", () => {
  let listings = 0;
  const ownKeys = (target: object) => {
    listings++;
    return Reflect.ownKeys(target);
  };
  const values = new Proxy({ a: "1", b: "2" }, { ownKeys });
  const snapshot = { lastIndex: 2, lastTerm: 1, configuration: null, values, sessions: {}, terms: { 1: 2 } };
  const log = [{ term: 1, value: { client: "c", sequence: 1, operation: { kind: "get", key: "a" } } }];
  const me = { name: "s1", peers: [], nodes: { Server: ["s1"] }, parameters: {} };
  const { Server } = protocol.processes;
  const state = { ...Server.recover({ currentTerm: 1, votedFor: null, snapshot, log }, me), commitIndex: 3 };
  listings = 0;
  const [step] = [Server.step(state, { type: "apply", from: "s1" }, me)].flat();
  expect([step.state.lastApplied, listings]).toEqual([3, 0]);
});
