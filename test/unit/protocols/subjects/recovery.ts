/** Test settings for crash recovery. */
import { plantedBugs } from "../../../../src/protocols/recovery/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const recovery: Subject = {
  code: ["failure-detection.ts", "manager.ts", "replica.ts", "replication.ts", "storage.ts", "transfer.ts"],
  named: {
    small: 306,
    "lost-standby": 994,
    "lost-primary": { pairs: 1046, isSlow: true },
    restarts: { pairs: 1908, isSlow: true },
    "second-checkpoint": 348,
    "old-primary": { pairs: 1564, isSlow: true },
    joining: { pairs: 1704, isSlow: true },
    "source-dies": 212,
    "three-replicas": { pairs: 2021, isSlow: true },
  },
  // The second has restarts around a checkpoint.
  searches: ["small", [{ Epochs: 1, "restart.total": 1 }, 147]],
  seeds: 100,
  runs: [{ Interval: 3, Wipes: 1 }],
  traced: [1],
  cluster: {
    options: ["--nodes", "2"],
    script: "put x 1; checkpoint; put x 2; kill r1; wipe r1; start r1; get x; kill r2; start r2; get x",
    answers: /^2$[\s\S]*^2$/m,
  },
  bugs: plantedBugs,
};
