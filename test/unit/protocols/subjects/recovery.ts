/** Test settings for crash recovery. */
import { plantedBugs } from "../../../../src/protocols/recovery/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const recovery: Subject = {
  code: [
    "checkpoint.ts",
    "failure-detection.ts",
    "manager.ts",
    "replica.ts",
    "replication.ts",
    "storage.ts",
    "transfer.ts",
  ],
  named: {
    small: 306,
    "lost-standby": 994,
    "lost-primary": 1046,
    restarts: 1908,
    "second-checkpoint": 348,
    segments: 91,
    batches: 1012,
    "old-primary": 1564,
    joining: 1704,
    "source-dies": 212,
    "three-replicas": 2021,
  },
  // The second has restarts around a checkpoint.
  searches: ["small", [{ Epochs: 1, "restart.total": 1 }, 147]],
  seeds: 100,
  runs: [{ Interval: 3, Wipes: 1, ChunkSize: 40 }],
  traced: [1],
  cluster: {
    options: ["--nodes", "2"],
    script: "put x 1; checkpoint; put x 2; kill r1; wipe r1; start r1; get x; kill r2; start r2; get x",
    answers: /^2$[\s\S]*^2$/m,
  },
  bugs: plantedBugs,
  explained: {
    "replica.ts replica.status: drop field 5": { kind: "missed", why: "only the shell of a cluster calls `status`" },
    "checkpoint.ts nextCheckpoint: drop operand 1": equivalent(
      "a key without a value is stored as null, which reads as absent",
    ),
    "checkpoint.ts nextCheckpoint: drop change of a collection 2": equivalent(
      "the keys that were only read are stored again with their current values, and a stored null reads as absent",
    ),
  },
};
