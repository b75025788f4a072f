/** How Zab is tried. */
import { plantedBugs } from "../../../../src/protocols/zab/planted-bugs.ts";
import type { State } from "../../../../src/protocols/zab/types.ts";
import { equivalent, type Subject } from "../subject.ts";

type States = ReadonlyMap<string, State>;

/** The oracle's choices are most of what there is to search, and servers are alike. */
const onlyS2Leads = (states: States) => [...states.values()].every(({ leader }) => (leader ?? "s2") === "s2");
const s1LeadsSecond = (states: States) =>
  [...states.values()].every(({ leader, acceptedEpoch }) => leader !== "s1" || acceptedEpoch > 0);

const calm = { "restart.total": 0, "loss.total": 0 };
const outrun = {
  kind: "missed",
  why: "a follower has to promise a later epoch to a third server and come back, beyond these bounds: the folder's own test does that",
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
  searches: [
    [{ ...calm, MaxHeartbeats: 1 }, 81],
    [{}, 586],
    [{ "restart.total": 0, MaxLog: 2, InFlight: 2 }, 138],
    [{ ...calm, MaxElections: 2, MaxGivingUp: 2 }, 738, s1LeadsSecond],
    [{ ...calm, Servers: 3 }, 278, onlyS2Leads],
  ],
  further: [
    { ...calm, MaxElections: 2, MaxGivingUp: 2 },
    { ...calm, Servers: 3 },
  ],
  seeds: 300,
  /** Only here a quorum is more than the leader and whoever answers first; and two of four are none. */
  runs: [{ Servers: 4 }, { Servers: 5 }],
  bounds: { 2: { MaxLog: 32, Values: 32 }, 3: { MaxLog: 16, Values: 16 } },
  cluster: {
    options: ["--wait", "silence=3000..5000"],
    script: "put kept for-good; load 6 2; kill s1; kill s2; kill s3; start s2; start s3; get kept; start s1; load 6 2",
    answers: /^for-good$/m,
  },
  mistakes: plantedBugs,
  explained: {
    "election.ts election.lead: drop field 4": equivalent(
      "until `best` is set, it is only asked whether it is there: undefined is as good as null",
    ),
    "broadcast.ts isSynchronized: drop operand 1": equivalent(
      "a leader proposes and commits only to who has promised its epoch, so the epoch is no later than the follower's; and what is of an earlier one has left the queue before this leader's NEWLEADER",
    ),
    "discovery.ts discovery.CEpoch: drop branch 3": outrun,
    "synchronization.ts synchronization.NewLeader: drop operand 1": outrun,
  },
};
