/** Test settings for conflict resolution. */
import { plantedBugs } from "../../../../src/protocols/conflict-resolution/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const conflictResolution: Subject = {
  code: ["replica.ts", "policies.ts", "version-vector.ts"],
  named: {
    small: 1636,
    "two-clients": 27,
    "last-write": { pairs: 377, isSlow: true },
    "first-write": { pairs: 308, isSlow: true },
    custom: { pairs: 360, isSlow: true },
    "late-messages": 2295,
    "three-replicas": { pairs: 2943, isSlow: true },
  },
  searches: [
    [{ Writes: 1 }, 148],
    "small",
    [{ policy: "LastWrite", "restart.total": 0 }, 377],
    [{ policy: "FirstWrite", "restart.total": 0 }, 308],
    [{ policy: "Custom", "restart.total": 0 }, 360],
  ],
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
