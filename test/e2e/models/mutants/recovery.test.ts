/** Mutants of crash recovery and of its timed model, each without one rule. */
import { describe } from "vitest";
import { isFull } from "../../../sample.ts";
import { brokenRules } from "./mutants.ts";

const without: typeof brokenRules = (model, rows) => describe.runIf(isFull)(model, () => brokenRules(model, rows));

without("recovery", [
  [
    "replay repeats the records in the checkpoint",
    "image + records(checkpointed, committed)",
    "image + records(truncated, committed)",
    "ExactState",
    "restarts",
  ],
  [
    "replay applies uncommitted records",
    "image + records(checkpointed, committed)",
    "image + records(checkpointed, end)",
    "ExactState",
    "restarts",
  ],
  ["a restart does not replay the log", "image + records(checkpointed, committed)", "image", "ExactState", "restarts"],
  [
    "an empty disk handles the messages for a lost primary",
    "isPrimary ∧ given = epoch",
    "given = epoch",
    "Fenced",
    "default",
  ],
  ["an empty log counts as verified", "isMember ∧ end = committed", "end = committed", "Durable", "readmits"],
  ["a checkpoint is empty", "    image := store\n", "", "Durable", "default"],
  [
    "the log is truncated beyond the checkpoint",
    "when truncated < checkpointed { discardUpTo(checkpointed) }",
    "when truncated < committed { discardUpTo(committed) }",
    "Durable",
    "default",
  ],
  [
    "checkpoints are written only on request",
    "if committed - checkpointed ≥ Interval { save() }",
    "",
    "BoundedReplay",
    "twoRecords",
  ],
  [
    "an empty disk is a member by its name",
    "disk ≠ None ∧ config.members[self] = disk",
    "config.members[self] ≠ None",
    "Durable",
    "twoRecords",
  ],
  ["a new disk acknowledges for a lost one", "∧ config.members[replica] = Some(msg.disk) ∧", "∧", "Fenced", "default"],
  [
    "the primary does not wait for its standbys",
    "min({end} ∪ { acked[r] for r in standbys })",
    "end",
    "Durable",
    "default",
  ],
  [
    "the primary commits while an admission is pending",
    "if proposal ≠ None ∨ position",
    "if position",
    "Durable",
    "spare",
  ],
  ["a disk is admitted before it is filled", " ∧ msg.position ≥ committed", "", "Durable", "spare"],
  [
    "a deposed primary is not fenced",
    "on Records when msg.epoch = epoch ∧ ",
    "on Records when epoch > 0 ∧ ",
    "Durable",
    "spare",
  ],
  ["an acknowledgement from an earlier epoch counts", "isPrimary ∧ given = epoch", "isPrimary", "Fenced", "spare"],
  [
    "a former primary keeps its uncommitted records",
    "isPrimary ∨ (isMember ∧ end = committed)",
    "True",
    "Durable",
    "rivals",
  ],
  [
    "a replica acknowledges before it is verified",
    "if verified { acknowledge() }",
    "acknowledge()",
    "Durable",
    "rivals",
  ],
  [
    "a replica applies records before it is verified",
    "msg.epoch = epoch ∧ verified {",
    "msg.epoch = epoch {",
    "ExactState",
    "returns",
  ],
  [
    "a former primary discards its uncommitted records at once",
    "    verified := isPrimary ∨ (isMember ∧ end = committed)\n",
    "    if ¬isPrimary { log := records(truncated, committed) }\n",
    "Durable",
    "default",
  ],
  ["a log has gaps", " ∧ msg.after ≤ trusted", "", "Durable", "twoRecords"],

  [
    "a replica that is not a member takes over",
    "when isMember ∧ proposal = None",
    "when epoch > 0 ∧ proposal = None ∧ peer ≠ self",
    "Survives",
    "spare",
  ],
  ["the only other copy is removed", "len(namesOf(config.members)) > Copies", "True", "Survives", "default"],
  [
    "two proposals for one epoch are installed",
    "msg.config.epoch = config.epoch + 1",
    "msg.config.epoch ≥ config.epoch",
    "Durable",
    "spare",
  ],
  [
    "the manager forms a first configuration twice",
    "config.epoch = 0 ∧ replica ∈ founders",
    "replica ∈ founders",
    "Durable",
    "default",
  ],
  [
    "a partial checkpoint is installed",
    "if len(staged) = Parts { restore(msg.position) }",
    "restore(msg.position)",
    "ExactState",
    "default",
  ],
  [
    "parts of two checkpoints are combined",
    "if staged ≠ [] ∧ msg.position ≠ head(staged) {",
    "if False {",
    "ExactState",
    "twoRecords",
  ],
  ["an older checkpoint is installed", " ∧ msg.position > committed", "", "NoRollback", "twoRecords"],
  [
    "installing a checkpoint discards the whole log",
    "    discardUpTo(position)\n",
    "    log := []\n    truncated := position\n",
    "Durable",
    "rivals",
  ],
  [
    "a transferred checkpoint is never installed",
    "{ restore(msg.position) }",
    "{ staged := [] }",
    "CatchesUp",
    "default",
  ],
]);

without("recovery-timed", [
  ["the timer runs before the heartbeats that are due", " ∧ Delay ∉ heartbeats[peer] {", " {", "NoFalseSuspicion"],
  ["a suspicion may wait", " ∨ (phase = Serving ∧ silence = Timeout)", "", "DetectedInTime"],
  ["a step of recovery may take twice as long", "    Replaying: 1,", "    Replaying: 2,", "ResumesInTime"],
  [
    "a checkpoint does not truncate the log",
    "if backlog + 1 = Interval then 0 else backlog + 1",
    "backlog + 1",
    "ResumesInTime",
  ],
]);
