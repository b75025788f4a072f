/** Test settings for the Byzantine generals. */
import { plantedBugs } from "../../../../src/protocols/byzantine-generals/planted-bugs.ts";
import type { Subject } from "../subject.ts";

/** One combination of the values of `nested-calls`: g2 hears RETREAT in the calls of OM(0), and ATTACK in the others. */
const retreatsInInnermostCalls = (states) =>
  Object.entries(states.get("g2").values).every(([call, order]) => (order === "Retreat") === /via.*via/.test(call));

export const byzantineGenerals: Subject = {
  code: ["calls.ts", "general.ts"],
  named: {
    small: 704,
    "four-generals": 554,
    "traitorous-commander": 5172,
    "nested-calls": 502,
    "five-generals": 150,
  },
  searches: [
    [{ "byzantine.who": "{g3}" }, 78],
    "small",
    "four-generals",
    [
      { Generals: 4, M: 2, "byzantine.who": "{g1, g3, g4}", "byzantine.forges": "{Oral}", "restart.total": 0 },
      54,
      retreatsInInnermostCalls,
    ],
  ],
  seeds: 600,
  runs: [{ Generals: 7, M: 2 }],
  cluster: {
    // No round may time out, however slow the machine is. The run therefore has no traitor, which could stay silent.
    options: ["--wait", "round=3600000"],
    script: "begin order=Attack g1; begin g2; kill g1; kill g2; start g1; start g2; begin order=Retreat g1; run",
    // The commander remembers its first order, and ignores the second.
    answers: /^g1 ignored it.*^Attack$/ms,
    exit: 3,
  },
  bugs: plantedBugs,
  explained: {
    "calls.ts takesPart: drop operand 2": {
      kind: "missed",
      why: "the model's messages cannot represent a call nested deeper than OM(0), and the traitor sends none; only the test in the protocol's folder covers it",
    },
  },
};
