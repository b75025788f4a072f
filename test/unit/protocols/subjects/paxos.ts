/** Test settings for Paxos. */
import { plantedBugs } from "../../../../src/protocols/paxos/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const noFaults = { "restart.total": 0 };

export const paxos: Subject = {
  code: ["node.ts"],
  named: {
    small: 3491,
    retries: 713,
    "conflicting-values": 323,
    "four-acceptors": 689,
    "five-acceptors": 731,
  },
  searches: [
    [noFaults, 298],
    [{ ...noFaults, Proposers: 1, Rounds: 2 }, 213],
    [{ ...noFaults, Proposers: 1, Acceptors: 3 }, 165],
    "small",
  ],
  further: [
    { ...noFaults, Acceptors: 3 },
    { ...noFaults, Acceptors: 1 },
  ],
  seeds: 2000,
  cluster: {
    script: "run; kill p1; kill p2; kill p3; start p2; start p3; run",
    answers: /^(v\d)$.*^\1$/ms,
  },
  bugs: plantedBugs,
  explained: {
    "node.ts proposing.Promise: shift boundary 1": equivalent("proposals with the same number have the same value"),
  },
  mindsEveryEffect: true,
};
