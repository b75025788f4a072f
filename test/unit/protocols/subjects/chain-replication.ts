/** Test settings for chain replication. */
import { plantedBugs } from "../../../../src/protocols/chain-replication/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const chainReplication: Subject = {
  code: ["master.ts", "objects.ts", "server.ts"],
  named: {
    small: 1762,
    sessions: 70,
    "master-restart": 636,
    rejoin: 1643,
    "two-failures": 7927,
    "repeated-crashes": 5252,
    "two-joins": 2916,
    "updates-during-join": 5266,
    "interrupted-join": 15_684,
  },
  // In order: a new server and a master restart; head or tail failure; two updates; middle failure; failure during a
  // copy; two new servers; a master restart during a change; a former head that rejoins.
  searches: [
    [{ Servers: 2, Founders: 1, "crash.total": 0, "restart.total": 1 }, 72],
    [{ Servers: 2 }, 212],
    [{ Servers: 2, Updates: 2, "crash.restart": false }, 161],
    "small",
    [{ Servers: 2, Founders: 1 }, 820],
    [{ Founders: 1, "crash.total": 0 }, 268],
    "master-restart",
    "rejoin",
  ],
  seeds: 100,
  runs: [{ Servers: 5, Founders: 2 }],
  cluster: {
    // Kills the middle server, then the head, then the only remaining server.
    script: "put kept yes; kill s2; load 4 2; kill s1; load 4 2; kill s3; start s3; get kept",
    answers: /^yes$/m,
  },
  bugs: plantedBugs,
};
