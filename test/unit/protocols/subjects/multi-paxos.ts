/** Test settings for Multi-Paxos. */
import { plantedBugs } from "../../../../src/protocols/multi-paxos/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const noFaults = { "restart.total": 0 };

export const multiPaxos: Subject = {
  code: ["acceptor.ts", "learner.ts", "node.ts", "proposer.ts", "state.ts", "store.ts"],
  named: {
    small: 2796,
    pipeline: 1583,
    restarts: 772,
    "four-acceptors": 697,
    takeovers: 65,
    "five-servers": 48,
  },
  // In order: majorities; crashes; competing proposers and catching up; gaps in the log.
  searches: [
    [{ ...noFaults, Servers: 1, Acceptors: 3 }, 171],
    [{ Servers: 1, Rounds: 2 }, 125],
    [noFaults, 224],
    "pipeline",
  ],
  seeds: 150,
  runs: [
    { Servers: 5, Acceptors: 5, Window: 2, Batch: 2 },
    { Window: 1, Batch: 1 },
  ],
  bounds: { 2: { Slots: 64, Commands: 64 }, 3: { Slots: 16, Commands: 16 } },
  cluster: {
    script: "put kept yes; load 4 2; kill p1; load 4 2; kill p2; kill p3; start p1; start p3; get kept",
    answers: /^"?yes"?$/m,
  },
  bugs: plantedBugs,
  explained: {
    "proposer.ts proposer.heartbeat: drop change of a collection 1": {
      kind: "missed",
      why: "it only resends more; the contract notices, but few runs give a leader more pending slots than its window",
    },
    "proposer.ts proposer.Promise: shift boundary 1": equivalent(
      "within a slot, proposals with the same number have the same value",
    ),
  },
};
