/** Test settings for the Byzantine generals. */
import { plantedBugs } from "../../../../src/protocols/byzantine-generals/planted-bugs.ts";
import type { Subject } from "../subject.ts";

const four = { Generals: 4, "restart.total": 0 };

export const byzantineGenerals: Subject = {
  code: ["calls.ts", "general.ts"],
  named: {
    small: 704,
    "four-generals": { pairs: 554, isSlow: true },
    "traitorous-commander": { pairs: 5172, isSlow: true },
    "nested-calls": { pairs: 502, isSlow: true },
    "five-generals": { pairs: 150, isSlow: true },
  },
  searches: [
    [{ "byzantine.who": "{g3}" }, 78],
    "small",
    [{ ...four, M: 2, "byzantine.who": "{g1, g3, g4}", "byzantine.forges": "{Oral}" }, 502],
    [{ ...four, "byzantine.who": "{g4}" }, 554],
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
