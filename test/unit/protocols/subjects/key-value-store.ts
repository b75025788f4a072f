/** How the key–value store is tried. */
import { plantedBugs } from "../../../../src/protocols/key-value-store/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const unread = equivalent("`caller` is read only while there is a request, and is set with each");

export const keyValueStore: Subject = {
  code: ["database.ts", "replica.ts", "session.ts"],
  // One operation; a session that moves; crashes, and what follows reads; a reader beside a writer; causes that come late.
  searches: [
    [{ Replicas: 1, Operations: 1 }, 27],
    [{ level: "Eventual" }, 805],
    [{ level: "Eventual", Replicas: 1, Operations: 3, RYW: false, MW: false, "restart.total": 1 }, 507],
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
  mistakes: plantedBugs,
  explained: { "session.ts session.recover: drop field 5": unread, "session.ts session.Answer: drop field 8": unread },
};
