/** Test settings for two-phase commit. */
import { plantedBugs } from "../../../../src/protocols/two-phase-commit/planted-bugs.ts";
import type { Explained, Subject } from "../subject.ts";

const ofInputs: Explained = {
  kind: "missed",
  why: "the field only declares external inputs, so no step of a node changes",
};

export const twoPhaseCommit: Subject = {
  code: ["coordinator.ts", "resource-manager.ts"],
  named: { small: 5215 },
  searches: [[{ Managers: 2 }, 704], "small"],
  seeds: 500,
  cluster: {
    options: ["--wait", "patience=600000"],
    script: "prepare r1; prepare r2; prepare r3; run; kill coordinator; start coordinator; outcome coordinator",
    answers: /^coordinator: outcome outcome="Committed"$/m,
  },
  bugs: plantedBugs,
  explained: { "coordinator.ts coordinator: drop field 7": ofInputs },
  mindsEveryEffect: true,
};
