/** Test settings for primary–backup replication. */
import type { Protocol } from "lockstep";
import { plantedBugs } from "../../../../src/protocols/primary-backup/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const onlyR2Suspects: Protocol["within"] = (states) => !states.get("r1").proposal && !states.get("r3").proposal;

export const primaryBackup: Subject = {
  code: ["manager.ts", "replica.ts", "service.ts"],
  named: {
    small: 667,
    sessions: 352,
    "diverging-lists": 7971,
    candidate: 5243,
    "second-backup": 2732,
    "three-replicas": 7739,
    "uneven-backups": 3096,
  },
  // In order: two requests; failover and rejoining; a candidate and restarts; diverging prepared lists; a backup with a
  // new primary.
  searches: [
    [{ Versions: 0, Requests: 2 }, 40],
    "small",
    [{ Versions: 1, Founders: 1, "restart.total": 1 }, 302],
    [{ Versions: 1, Requests: 2 }, 1523],
    [{ Versions: 1, Replicas: 3 }, 468, onlyR2Suspects],
  ],
  seeds: 100,
  runs: [{ Replicas: 4, Founders: 2 }],
  cluster: {
    // The script triggers r2's suspicion explicitly. On a busy machine, a timer could make r1 remove r2 first.
    options: ["--nodes", "2", "--wait", "silence=600000"],
    script: "put kept yes; load 4 2; kill r1; suspect peer=r1 r2; load 4 2; kill r2; start r2; get kept",
    answers: /^yes$/m,
  },
  bugs: plantedBugs,
  explained: {
    "replica.ts replica.request: drop change of a collection 1": equivalent(
      "a client's sequence numbers increase along the list, so the session check already covers the committed prefix",
    ),
  },
};
