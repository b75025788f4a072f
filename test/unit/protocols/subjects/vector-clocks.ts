/** Test settings for vector clocks. */
import { plantedBugs } from "../../../../src/protocols/vector-clocks/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const vectorClocks: Subject = {
  code: ["site.ts", "vector.ts"],
  named: {
    small: 919,
    restart: 412,
    duplicates: 495,
    "three-sites": 1816,
    reconciliation: 382,
    rivals: 388,
  },
  // In order: crashes; a conflict and its resolution; updates that arrive through a third site.
  searches: [[{ Events: 2, "restart.total": 1 }, 120], "small", [{ Sites: 3, Events: 3 }, 421]],
  seeds: 100,
  cluster: {
    options: ["--nodes", "2"],
    // n2 is down, so only n1 has the update when it is killed.
    script: "kill n2; ann: update content=tea n1; kill n1; start n1; bob: read n1",
    answers: /^n1: holds .*"tea".* bob$/m,
  },
  bugs: plantedBugs,
  explained: { "vector.ts join: drop field 2": equivalent("every caller's first vector has an entry for each site") },
};
