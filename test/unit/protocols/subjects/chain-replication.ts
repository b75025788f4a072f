/** How chain replication is tried. */
import { plantedBugs } from "../../../../src/protocols/chain-replication/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const chainReplication: Subject = {
  code: ["master.ts", "objects.ts", "server.ts"],
  // A new server, and a master that restarts; head or tail fails; two updates; the middle fails; a failure during a copy; two new servers.
  searches: [
    [{ Servers: 2, Founders: 1, "crash.total": 0, "restart.total": 1 }, 72],
    [{ Servers: 2 }, 212],
    [{ Servers: 2, Updates: 2, "crash.restart": false }, 161],
    [{}, 1762],
    [{ Servers: 2, Founders: 1 }, 820],
    [{ Founders: 1, "crash.total": 0 }, 268],
  ],
  seeds: 100,
  runs: [{ Servers: 5, Founders: 2 }],
  cluster: {
    // Middle, head, and then the only one that is left.
    script: "put kept yes; kill s2; load 4 2; kill s1; load 4 2; kill s3; start s3; get kept",
    answers: /^yes$/m,
  },
  mistakes: plantedBugs,
};
