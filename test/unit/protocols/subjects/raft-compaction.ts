/** Test settings for Raft with snapshots. */

import { inTurn, perServer, s2ElectsS1 } from "../../../../src/protocols/raft/scenarios.ts";
import type { ServerState } from "../../../../src/protocols/raft/types.ts";
import { plantedBugs } from "../../../../src/protocols/raft-compaction/planted-bugs.ts";
import type { Subject } from "../subject.ts";
import { overwritten } from "./raft-bounds.ts";

const leads = (s1: ServerState) => inTurn(s1) && s1.commitIndex <= 1;
const acknowledges = (s2: ServerState) =>
  inTurn(s2) && s2.currentTerm <= 1 && s2.log.length <= 1 && s2.commitIndex === 0;

export const raftCompaction: Subject = {
  code: ["snapshots.ts", "../raft/log.ts"],
  named: {
    small: 944,
    "two-terms": 1928,
    restart: 12143,
    "follower-ahead": 1639,
    reordering: 2773,
    "stale-snapshot": 2977,
    conflicts: 11407,
    "four-servers": 1586,
    batches: 3348,
  },
  searches: [
    [{ Servers: 2, "restart.total": 1 }, 274, s2ElectsS1],
    // In the next three searches s3 lags behind: with a crash, with an entry after the snapshot, and as a candidate in
    // the next term.
    [{ "restart.total": 1 }, 558, perServer(leads, acknowledges, (s3) => !s3.votedFor && s3.log.length === 0)],
    [{ MaxLog: 2 }, 969, perServer(leads, acknowledges, (s3) => !s3.votedFor)],
    [
      { MaxElections: 2, "loss.total": 0 },
      164,
      perServer(leads, acknowledges, (s3) => s3.log.length === 0 && (!s3.votedFor || s3.currentTerm === 2)),
    ],
    [{ MaxLog: 2, MaxElections: 2, "loss.total": 0 }, 628, overwritten(1)],
    // s3 has applied more entries than the snapshot covers, and s1 has not learned this.
    [
      { MaxLog: 2 },
      251,
      perServer(
        (s1) => inTurn(s1) && s1.matchIndex.s3 === 0,
        (s2) => inTurn(s2) && s2.log.length !== 1 && s2.commitIndex === 0,
        (s3) => !s3.votedFor && s3.log.length !== 1 && !s3.snapshot,
      ),
    ],
  ],
  seeds: 150,
  bounds: { 1: { MaxTerm: 16, MaxElections: 16, MaxLog: 16 }, 2: { MaxTerm: 4, MaxLog: 64 }, 3: { MaxLog: 32 } },
  cluster: {
    // s3 has missed every entry, and is needed for a majority.
    script: "kill s3; put kept 4711; load 10 1; kill s1; kill s2; start s2; start s3; get kept",
    answers: /^4711$/m,
  },
  bugs: plantedBugs,
  explained: {
    "snapshots.ts snapshotOf: drop field 4": {
      kind: "missed",
      why: "it only matters together with membership changes; see raft-with-both.test.ts",
    },
  },
};
