/** Test settings for Zab. */
import { plantedBugs } from "../../../../src/protocols/zab/planted-bugs.ts";
import type { State } from "../../../../src/protocols/zab/types.ts";
import { equivalent, type Subject } from "../subject.ts";

type States = ReadonlyMap<string, State>;

/**
 * The leader oracle's choices make up most of the state space. Servers are symmetric, so these constraints fix the
 * leader.
 */
const onlyS2Leads = (states: States) => [...states.values()].every(({ leader }) => (leader ?? "s2") === "s2");
const s1LeadsSecond = (states: States) =>
  [...states.values()].every(({ leader, acceptedEpoch }) => leader !== "s1" || acceptedEpoch > 0);

const noFaults = { "restart.total": 0, "loss.total": 0 };
const laterPromise = {
  kind: "missed",
  why: "a follower must promise a later epoch to a third server and then return, which exceeds these bounds; the test in the protocol's folder covers it",
} as const;

export const zab: Subject = {
  code: [
    "server.ts",
    "state.ts",
    "election.ts",
    "heartbeats.ts",
    "discovery.ts",
    "synchronization.ts",
    "broadcast.ts",
    "store.ts",
  ],
  named: {
    small: 586,
    gaps: 1851,
    heartbeats: 250,
    "stale-messages": 900,
    "longer-history": 773,
    "three-servers": 1302,
    "two-epochs": 2123,
    "three-epochs": 12176,
    "four-servers": 120,
    "five-servers": 3926,
  },
  searches: [
    [{ ...noFaults, MaxHeartbeats: 1 }, 81],
    "small",
    [{ "restart.total": 0, MaxLog: 2, InFlight: 2 }, 138],
    [{ ...noFaults, MaxElections: 2, MaxGivingUp: 2 }, 764, s1LeadsSecond],
    [{ ...noFaults, Servers: 3 }, 278, onlyS2Leads],
  ],
  further: [
    { ...noFaults, MaxElections: 2, MaxGivingUp: 2 },
    { ...noFaults, Servers: 3 },
  ],
  seeds: 300,
  /**
   * Only in these clusters does a quorum need more than the leader and one follower. With four servers, half is not a
   * quorum.
   */
  runs: [{ Servers: 4 }, { Servers: 5 }],
  bounds: { 2: { MaxLog: 32, Values: 32 }, 3: { MaxLog: 16, Values: 16 } },
  cluster: {
    options: ["--wait", "silence=3000..5000"],
    script: "put kept for-good; load 6 2; kill s1; kill s2; kill s3; start s2; start s3; get kept; start s1; load 6 2",
    answers: /^for-good$/m,
  },
  bugs: plantedBugs,
  explained: {
    "election.ts election.lead: drop field 4": equivalent(
      "until `best` is set, it is only tested for presence, so undefined behaves like null",
    ),
    "broadcast.ts isSynchronized: drop operand 1": equivalent(
      "a leader sends proposals and commits only to followers that promised its epoch, so the epoch is never later than the follower's; messages of an earlier epoch leave the queue before this leader's NEWLEADER",
    ),
    "discovery.ts discovery.CEpoch: drop branch 3": laterPromise,
    "synchronization.ts synchronization.NewLeader: drop operand 1": laterPromise,
  },
};
