/** Test settings for conflict resolution. */
import { plantedBugs } from "../../../../src/protocols/conflict-resolution/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const conflictResolution: Subject = {
  code: ["replica.ts", "policies.ts", "version-vector.ts"],
  named: {
    small: 1636,
    "two-clients": 27,
    "last-write": 377,
    "first-write": 308,
    custom: 360,
    "late-messages": 2295,
    "three-replicas": 2943,
  },
  searches: [[{ Writes: 1 }, 148], "small", "last-write", "first-write", "custom"],
  further: [{ Replicas: 3, Writes: 1, "restart.total": 0 }],
  seeds: 1500,
  runs: [{ policy: "LastWrite" }, { policy: "FirstWrite" }, { policy: "Custom" }],
  cluster: {
    options: ["--nodes", "2"],
    // n2 is down, so only n1 has the write when it is killed.
    script: [
      "kill n2; ann: write sequence=1 value=tea n1; kill n1; start n1; ann: read sequence=2 n1",
      "start n2; run",
    ].join("; "),
    answers: /^n1: holds sequence=2 values=\["tea"\]/m,
  },
  bugs: plantedBugs,
};
