/** Test settings for the failure detector. */
import { plantedBugs } from "../../../../src/protocols/failure-detector/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const failureDetector: Subject = {
  code: ["monitor.ts"],
  named: {
    small: 1534,
    epochs: 22619,
    "long-timeouts": 23205,
    "three-nodes": 47665,
    "separate-timeouts": 8553,
  },
  searches: [[{ Crashes: 0 }, 244], "small", [{ Longest: 1, InFlight: 2 }, 954]],
  seeds: 300,
  runs: [{ Recovers: false, Crashes: 2, Nodes: 4 }],
  cluster: { script: "kill n3; run; start n3; run", answers: /suspects.*n3/ },
  bugs: plantedBugs,
};
