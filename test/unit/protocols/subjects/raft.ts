/** Test settings for Raft. */
import { plantedBugs } from "../../../../src/protocols/raft/planted-bugs.ts";
import { noFaults, perServer } from "../../../../src/protocols/raft/scenarios.ts";
import { equivalent, type Subject } from "../subject.ts";
import { overwritten } from "./raft-bounds.ts";

export const raft: Subject = {
  // `log.ts` is mutated under raft-compaction, because most of it deals with snapshots.
  code: ["commitment.ts", "election.ts", "replication.ts", "server.ts", "state.ts", "store.ts"],
  named: {
    small: 2250,
    "three-servers": 21616,
    "two-entries": 7442,
    "three-entries": 2129,
    reordering: 2089,
    "stale-messages": 3067,
    "returning-leader": 6000,
    "third-leader": 5934,
    backtracking: 15035,
    "repeated-votes": 1042,
    "four-servers": 2471,
    "five-servers": 4838,
    batches: 280,
  },
  searches: [
    [{ MaxElections: 1 }, 356],
    "small",
    "reordering",
    [{ Servers: 3, MaxTerm: 3, MaxElections: 3, ...noFaults }, 878, overwritten(0)],
    // Vote requests are reordered.
    [
      { InFlight: 2, ...noFaults },
      28,
      perServer(
        (s1) => s1.role !== "Leader",
        (s2) => s2.role === "Follower",
      ),
    ],
  ],
  further: [{ InFlight: 2, "loss.total": 0 }, { Servers: 3 }],
  seeds: 100,
  // With three servers, a single vote elects a leader, so five are needed to test vote counting.
  runs: [{ Servers: 5 }, { "crash.total": 1 }],
  bounds: {
    1: { MaxTerm: 16, MaxElections: 16, MaxLog: 16, Values: 16 },
    2: { MaxTerm: 4, MaxElections: 4, MaxLog: 64, Values: 64 },
    3: { MaxLog: 32, Values: 32 },
  },
  cluster: {
    script: "load 20 2; put x 4711; kill s1; kill s2; kill s3; start s1; start s2; get x",
    answers: /^4711$/m,
  },
  bugs: plantedBugs,
  explained: {
    "replication.ts replication.AppendEntriesResponse: swap plus with minus 5": {
      kind: "missed",
      why: "the model lets a leader back up by one entry, and a wrong jump needs a longer log than any search has",
    },
    "server.ts serverOf: drop field 3": { kind: "missed", why: "only the shell of a cluster calls `status`" },
    "commitment.ts commitment.apply: drop early return 2": {
      kind: "missed",
      why: "entries without a command exist only with membership changes",
    },
    "commitment.ts advanceCommitIndex: shift boundary 2": equivalent(
      "it re-examines an entry that is already committed, which never lowers the commit index",
    ),
  },
  mindsEveryEffect: true,
};
