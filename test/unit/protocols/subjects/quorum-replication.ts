/** Test settings for quorum replication. */
import { plantedBugs } from "../../../../src/protocols/quorum-replication/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const quorumReplication: Subject = {
  code: ["coordinator.ts", "replica.ts", "view.ts"],
  named: {
    small: 680,
    "background-repair": 117,
    "disjoint-quorums": 157,
    "tie-breaks": 1403,
    "two-coordinators": 4353,
    restarts: 695,
    "late-messages": 12_869,
    "four-replicas": 2659,
    "leave-and-join": 3670,
    "change-during-operation": 1588,
    "change-with-repair": 2607,
    "late-confirmations": 427,
    "two-confirmations": 131,
  },
  // In order: one operation; majorities and read repair; late messages; competing coordinators with R + W ≤ N; two
  // kinds of background repair; crashes.
  searches: [
    [{ Replicas: 2, Operations: 1 }, 89],
    "small",
    [{ Replicas: 1, InFlight: 2 }, 190],
    [{ Replicas: 2, Coordinators: 2, reads: "One", writes: "One" }, 2541],
    "background-repair",
    [{ Replicas: 2, reads: "All", writes: "One" }, 181],
    "restarts",
  ],
  seeds: 100,
  runs: [{ reads: "One", writes: "All" }, { reads: "All", writes: "One" }, { Replicas: 4 }],
  cluster: {
    options: ["--set", "Coordinators=1"],
    // One of the two replicas that serve the final read has never received the write.
    script:
      "leave r3; load 9 2 &; join r3; wait; kill r3; write tea; kill r1; kill r2; kill c1; start c1; start r2; start r3; read",
    answers: /^"?tea"?$/m,
  },
  bugs: plantedBugs,
};
