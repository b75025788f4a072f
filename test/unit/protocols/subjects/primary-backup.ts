/** How primary–backup replication is tried. */
import type { Protocol } from "lockstep";
import { plantedBugs } from "../../../../src/protocols/primary-backup/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const onlyR2Suspects: Protocol["within"] = (states) => !states.get("r1").proposal && !states.get("r3").proposal;

export const primaryBackup: Subject = {
  code: ["manager.ts", "replica.ts", "service.ts"],
  // Two requests; a failover and the way back; a candidate and restarts; lists that differ; a backup that has a new primary.
  searches: [
    [{ Versions: 0, Requests: 2 }, 40],
    [{}, 667],
    [{ Versions: 1, Founders: 1, "restart.total": 1 }, 302],
    [{ Versions: 1, Requests: 2 }, 1523],
    [{ Versions: 1, Replicas: 3 }, 468, onlyR2Suspects],
  ],
  seeds: 100,
  runs: [{ Replicas: 4, Founders: 2 }],
  cluster: {
    // The script says when r2 suspects: on a busy machine, a timer might make r1 drop it first.
    options: ["--nodes", "2", "--wait", "silence=600000"],
    script: "put kept yes; load 4 2; kill r1; suspect peer=r1 r2; load 4 2; kill r2; start r2; get kept",
    answers: /^yes$/m,
  },
  mistakes: plantedBugs,
  explained: {
    "replica.ts replica.request: drop change of a collection 1": equivalent(
      "a client's sequence numbers grow along the list, so its session has answered for the committed part",
    ),
  },
};
