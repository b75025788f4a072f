/** Test settings for optimistic transactions. */
import { plantedBugs } from "../../../../src/protocols/optimistic-transactions/planted-bugs.ts";
import type { Subject } from "../subject.ts";

const all = (command: string) => ["c1", "s1", "s2"].map((node) => `${command} ${node}`).join("; ");

export const optimisticTransactions: Subject = {
  code: ["coordinator.ts", "store.ts", "transaction.ts", "pages.ts", "stored-page.ts", "conditions.ts"],
  named: {
    small: 4829,
    retries: 2128,
    recovery: 3568,
    "write-conflict": 1840,
    queue: 2394,
    "three-coordinators": 15209,
    conditions: 4561,
  },
  searches: [
    [{ Coordinators: 1, Stores: 1, Pages: 1 }, 218],
    [{ "restart.total": 0 }, 652],
    [{ Coordinators: 1, Stores: 1, Pages: 1, Attempts: 2, "restart.total": 0 }, 757],
    [{ Coordinators: 1 }, 476],
  ],
  seeds: 700,
  cluster: {
    options: ["--set", "Coordinators=1", "--set", "Stores=2", "--wait", "patience=600000"],
    script: `ann: transact sequence=1 where=[["a","!=",1],["b","<",2]] put={"a":1} c1; load 10 3; put x kept; ${all("kill")}; ${all("start")}; get x; get y`,
    answers: /^kept$/m,
  },
  bugs: plantedBugs,
  explained: {
    "transaction.ts execute: drop operand 4": {
      kind: "missed",
      why: "it differs only for a sum that overflows, which no run or search has; valid-requests.test.ts has one",
    },
  },
};
