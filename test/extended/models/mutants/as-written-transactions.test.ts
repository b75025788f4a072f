/** Mutants of the corrected (`twin`) configurations of the transaction models in `models/as-written`. */
import { mutants } from "./mutants.ts";

mutants("models/as-written/two-phase-commit-error.spec", [
  {
    what: "prepared participants are not aborted",
    edits: [["goto abort  // model only: part of the fix", "goto done"]],
    breaks: "NobodyWaits",
    config: "twin",
    only: ["NobodyWaits"],
  },
  {
    what: "the coordinator commits after a refusal",
    edits: [["goto abort  // model only: part of the fix", "goto commit"]],
    breaks: "Consent",
    config: "twin",
    only: ["Consent"],
  },
  {
    what: "a participant that does not answer the commit is skipped",
    edits: [
      [
        "goto commit  // model only: part of the fix",
        "if next < Participants { next += 1; goto commit } else { goto done }",
      ],
    ],
    breaks: "AllOrNothing",
    config: "twin",
    only: ["AllOrNothing"],
  },
  {
    what: "the abort skips the first participant",
    edits: [["      p.vote := Aborted  // model only\n", "      if next > 1 { p.vote := Aborted }\n"]],
    breaks: "NobodyWaits",
    config: "twin",
    only: ["NobodyWaits"],
  },
]);

mutants("models/as-written/execute-2pc.spec", [
  {
    what: "the manager commits without checking the votes",
    edits: [["      if able ≠ Participant { goto rollbackAll }  // execute_2pc, line 1252\n", ""]],
    breaks: "Durability",
    config: "twin",
    only: ["Durability"],
  },
  {
    what: "the manager swaps yes and no votes",
    edits: [["if p ∈ able then Prepared else Aborted", "if p ∉ able then Prepared else Aborted"]],
    breaks: "Durability",
    config: "twin",
    only: ["Durability"],
  },
  {
    what: "the manager rolls back instead of completing",
    edits: [["      goto done  // execute_2pc, line 1264\n", "      goto rollbackAll\n"]],
    breaks: "Durability",
    config: "twin",
    only: ["Durability"],
  },
]);

mutants("models/as-written/execute-saga.spec", [
  {
    what: "executed actions are not recorded",
    edits: [["        append next to executed  // execute_saga, line 1279\n", ""]],
    breaks: "AllOrNothing",
    config: "twin",
    only: ["AllOrNothing"],
  },
  {
    what: "an action is removed from the list without being compensated",
    edits: [["        done_[executed[index]] := False  // compensate_actions, line 1283\n", ""]],
    breaks: "AllOrNothing",
    config: "twin",
    only: ["AllOrNothing"],
  },
  {
    what: "compensation stops after one action",
    edits: [
      [
        "      if executed = [] { goto done }  // execute_saga, line 1284\n      goto compensate",
        "      if works { goto done }\n      goto compensate",
      ],
    ],
    breaks: "AllOrNothing",
    config: "twin",
    only: ["AllOrNothing"],
  },
]);

mutants("models/as-written/merge-conflicts.spec", [
  {
    what: "a version includes only the writer's own clock entry",
    edits: [
      [
        "data := Some(clock)  // write, line 235",
        "data := Some({ m: if m = self then clock[m] else 0 for m in Node })  // write, line 235",
      ],
    ],
    breaks: "NeverInConflict",
    config: "twin",
    only: ["NeverInConflict"],
  },
  {
    what: "a merge returns its previous result",
    edits: [
      [
        "  merged := newest(if inConflict = {} then versions else inConflict)\n",
        "  merged := if merged = None then newest(versions) else merged\n",
      ],
    ],
    breaks: "NewestIsReturned",
    config: "twin",
    only: ["NewestIsReturned"],
  },
  {
    what: "a merged result is still considered current after a write",
    edits: [["    current := False\n    broadcast", "    broadcast"]],
    breaks: "NewestIsReturned",
    config: "twin",
    only: ["NewestIsReturned"],
  },
]);
