/** Test settings for the PN-counter. */
import { plantedBugs } from "../../../../src/protocols/pn-counter/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const pnCounter: Subject = {
  code: ["replica.ts", "counter.ts"],
  named: {
    small: 1732,
    amounts: 93,
    guarded: 500,
    "late-messages": 2699,
    "three-replicas": 13_476,
  },
  searches: [[{ MaxCount: 1 }, 228], "small"],
  further: [{ Replicas: 3, MaxCount: 1, "restart.total": 0 }],
  seeds: 150,
  runs: [{ Guarded: true }],
  cluster: {
    options: ["--nodes", "2"],
    // n2 is down, so only n1 has the updates when it is killed. The second update is requested twice.
    script: [
      "kill n2; ann: increment sequence=1 amount=7 n1; ann: decrement sequence=2 amount=2 n1; kill n1; start n1",
      "ann: decrement sequence=2 amount=2 n1; ann: read sequence=3 n1; start n2; run",
    ].join("; "),
    answers: /^n1: counted sequence=3 value=5\b/m,
  },
  bugs: plantedBugs,
};
