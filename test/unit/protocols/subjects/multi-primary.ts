/** Test settings for multi-primary replication. */
import { plantedBugs } from "../../../../src/protocols/multi-primary/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const multiPrimary: Subject = {
  code: ["database.ts", "primary.ts", "write-log.ts"],
  named: {
    small: 2033,
    operations: 195,
    "stable-results": 924,
    "late-messages": 2896,
    "three-primaries": 35_065,
  },
  searches: [[{ Writes: 1 }, 81], "stable-results", "small"],
  seeds: 100,
  runs: [{ Waits: true }],
  cluster: {
    options: ["--nodes", "2", "--set", "Waits=True"],
    script: "put kept yes; load 4 2; kill p1; kill p2; start p1; start p2; get kept",
    answers: /^yes$/m,
  },
  bugs: plantedBugs,
  explained: {
    "database.ts matches: negate condition 1": {
      kind: "missed",
      why: "simulated clients write no lists or objects, and only these compare differently; `requests.suite.ts` covers it",
    },
    "primary.ts begin: off by one 1": { kind: "missed", why: "it only delays the first pull by a millisecond" },
    "write-log.ts emptyLog: drop field 4": equivalent(
      "`emptyLog` is only passed to `extended`, which recomputes `full`",
    ),
  },
};
