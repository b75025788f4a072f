/** Test settings for Raft with membership changes. */
import { perServer, s2ElectsS1 } from "../../../../src/protocols/raft/scenarios.ts";
import { plantedBugs } from "../../../../src/protocols/raft-membership/planted-bugs.ts";
import type { Subject } from "../subject.ts";
import { overwritten } from "./raft-bounds.ts";

const joint = { method: "JointConsensus" };
const boundsOf = (MaxTerm: number, MaxLog: number) => ({
  MaxTerm,
  MaxLog,
  Values: MaxLog,
  MaxElections: 99,
  MaxChanges: 99,
});

export const raftMembership: Subject = {
  code: ["changes.ts", "server.ts"],
  named: {
    small: 740,
    "sole-member": 192,
    "second-leader": 444,
    restart: 290,
    "two-changes": 1331,
    "joint-commit": 216,
    "joint-election": 2819,
    "four-servers": 606,
  },
  searches: [
    [{ MaxLog: 1 }, 112, s2ElectsS1],
    [{ Founders: 1, "loss.total": 0 }, 192, s2ElectsS1],
    [{ ...joint, "loss.total": 0 }, 453, s2ElectsS1],
    [
      { ...joint, MaxLog: 1, MaxElections: 2, "restart.total": 1 },
      1084,
      perServer(
        () => true,
        (s2) => s2.role === "Follower",
      ),
    ],
    [{ ...joint, Servers: 3, Founders: 3, MaxLog: 1, MaxElections: 2, "loss.total": 0 }, 1143, overwritten(0)],
  ],
  seeds: 100,
  runs: [{ ...joint, Servers: 5 }, { "crash.total": 1 }],
  bounds: { 1: boundsOf(16, 16), 2: boundsOf(32, 64), 3: boundsOf(16, 32) },
  cluster: {
    // s1 is the only initial member and therefore the leader. After the next two writes it has stepped down, and it is
    // never restarted.
    options: ["--nodes", "3", "--set", "Founders=1", "--set", "method=JointConsensus"],
    script: 'put x 4711; reconfigure members=["s2","s3"] s1; put y 1; put y 2; kill s1; kill s2; start s2; get x',
    answers: /^4711$/m,
  },
  bugs: plantedBugs,
};
