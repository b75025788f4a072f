/** Test settings for the key–value store. */
import { plantedBugs } from "../../../../src/protocols/key-value-store/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const unread = equivalent("`caller` is read only while a request is pending, and every request sets it");

export const keyValueStore: Subject = {
  code: ["database.ts", "replica.ts", "session.ts"],
  named: {
    small: 942,
    "read-guarantees": 507,
    "late-requests": 536,
    "shared-replica": 224,
    "late-updates": 2289,
    restarts: 1425,
    "two-sessions": 3753,
    eventual: 1822,
    "concurrent-writes": 2543,
    "three-replicas": 6177,
    causal: 5235,
  },
  // In order: one operation; a session that changes replica; crashes and writes that follow reads; a concurrent reader
  // and writer; causal dependencies that arrive late.
  searches: [
    [{ Replicas: 1, Operations: 1 }, 27],
    [{ level: "Eventual" }, 805],
    "read-guarantees",
    [{ Sessions: 2 }, 912],
    [{ level: "Causal", Guarantees: false }, 817],
  ],
  further: [{}, { Operations: 1, "restart.total": 1 }],
  seeds: 100,
  runs: [{ level: "Causal" }, { level: "Eventual" }, { Guarantees: false }],
  cluster: {
    options: ["--set", "Replicas=2", "--set", "Sessions=1"],
    script: "load 9 2; put kept tea; kill r1; kill r2; kill s1; start s1; start r1; start r2; get kept",
    answers: /^"?tea"?$/m,
  },
  bugs: plantedBugs,
  explained: { "session.ts session.recover: drop field 5": unread, "session.ts session.Answer: drop field 8": unread },
};
