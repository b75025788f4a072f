/** Mutants of three-phase commit, sagas, optimistic transactions and conflict resolution, each without one rule. */
import { mutants } from "./mutants.ts";

mutants("models/three-phase-commit.spec", [
  {
    what: "the coordinator prepares before all have voted",
    edits: [["leads ∧ answers = Site ∖ {self} {", "leads ∧ answers ≠ {} {"]],
    breaks: "Consent",
  },
  {
    what: "the coordinator commits before the others are prepared",
    edits: [
      [
        "action commit when phase = Prepared ∧ self = s1 ∧ leads ∧ everybodyElse {",
        "action commit when phase = Prepared ∧ self = s1 ∧ leads {",
      ],
    ],
    breaks: "NobodyIsAhead",
  },
  {
    what: "a backup decides before the others have its state",
    edits: [
      [
        "leads ∧ ¬decided ∧ everybodyElse { decide(phase = Prepared) }",
        "leads ∧ ¬decided { decide(phase = Prepared) }",
      ],
    ],
    breaks: "Atomicity",
    only: ["Atomicity"],
  },
  {
    what: "a backup commits from the waiting state",
    edits: [["decide(phase = Prepared)", "decide(phase ∈ {Waiting, Prepared})"]],
    breaks: "Atomicity",
    only: ["Atomicity"],
  },
  {
    what: "a site obeys a coordinator that has been replaced",
    edits: [
      [
        "on Prepare from site when phase = Waiting ∧ site = coordinator ∧",
        "on Prepare from site when phase = Waiting ∧",
      ],
    ],
    breaks: "Atomicity",
    only: ["Atomicity"],
  },
  {
    what: "a backup counts responses that it never received",
    edits: [["    coordinator := self\n    answers := {}\n", "    coordinator := self\n    answers := operational\n"]],
    breaks: "Atomicity",
    only: ["Atomicity"],
  },
  {
    what: "a restarted site rejoins the protocol",
    edits: [["    recovering := True\n", ""]],
    breaks: "Atomicity",
    only: ["Atomicity"],
  },
  {
    what: "no backup takes over",
    edits: [
      [
        "action takeOver when coordinator ∉ operational ∧",
        "action takeOver when decided ∧ coordinator ∉ operational ∧",
      ],
    ],
    breaks: "deadlocks",
  },
]);

mutants("models/saga.spec", [
  {
    what: "a transaction starts before the previous one has ended",
    edits: [["begun = ended ∧ begun < Steps {", "begun < Steps {"]],
    breaks: "PrefixInEffect",
  },
  {
    what: "compensations are done in any order",
    edits: [["send Compensate to Service[begun]", "pick i in 1..begun\n    send Compensate to Service[i]"]],
    breaks: "PrefixInEffect",
  },
  {
    what: "the unfinished transaction is not compensated",
    edits: [
      [
        "action abortSaga when status = Running { status := Compensating }",
        "action abortSaga when status = Running {\n    status := Compensating\n    begun := ended\n  }",
      ],
    ],
    breaks: "AllOrNothing",
  },
  {
    what: "a service executes a request twice",
    edits: [["if outcome[saga_] = Unknown {", "if outcome[saga_] ∈ {Unknown, Done} {"]],
    breaks: "ExactlyOnce",
  },
  {
    what: "a compensation is applied twice",
    edits: [
      [
        "if outcome[saga_] = Done { free += 1 }",
        "if outcome[saga_] ∈ {Done, Compensated} ∧ free < Places { free += 1 }",
      ],
    ],
    breaks: "ExactlyOnce",
    settings: "InFlight = 2",
  },
  {
    what: "compensating a transaction that has not run leaves no record",
    edits: [
      ["    outcome[saga_] := Compensated\n", "    if outcome[saga_] = Done { outcome[saga_] := Compensated }\n"],
    ],
    breaks: "AllOrNothing",
    settings: "InFlight = 2",
    noticedBy: "doubled",
  },
  {
    what: "started transactions are not logged",
    edits: [["durable begun", "volatile begun"]],
    breaks: "AllOrNothing",
    only: ["AllOrNothing"],
  },
  {
    what: "the saga ends as soon as its last transaction starts",
    edits: [["status = Running ∧ ended = Steps {", "status = Running ∧ begun = Steps {"]],
    breaks: "AllOrNothing",
  },
]);

mutants("models/optimistic-transactions.spec", [
  {
    what: "condition 2: transactions that finished during the read phase are ignored",
    edits: [
      [
        "    (∀ t ∈ Transaction: startNumber < t.number ∧ t.number ≤ finishNumber → writeSetOf(t) ∩ readSet = {})\n    ∧ (∀ t",
        "    (∀ t",
      ],
    ],
    breaks: "SerialEquivalence",
    only: ["SerialEquivalence"],
  },
  {
    what: "condition 3: concurrent writers are ignored",
    edits: [["(∀ t ∈ finishActive: writeSetOf(t) ∩ (readSet ∪ writeSet) = {})", "True"]],
    breaks: "SerialEquivalence",
    settings: "Parallel = True",
    only: ["SerialEquivalence"],
    noticedBy: "parallel",
  },
  {
    what: "condition 3: only the read set is compared with concurrent writes",
    edits: [["writeSetOf(t) ∩ (readSet ∪ writeSet) = {}", "writeSetOf(t) ∩ readSet = {}"]],
    breaks: "SerialEquivalence",
    settings: "Parallel = True",
    only: ["SerialEquivalence"],
    noticedBy: "parallel",
  },
  {
    what: "without validation, dependencies form a cycle",
    edits: [["action validate when phase = Validating ∧ isValid {", "action validate when phase = Validating {"]],
    breaks: "Isolation",
    only: ["Isolation"],
  },
  {
    what: "without validation, the last object is deleted",
    edits: [["action validate when phase = Validating ∧ isValid {", "action validate when phase = Validating {"]],
    breaks: "Consistency",
    only: ["Consistency"],
  },
  {
    what: "a transaction records the wrong start number",
    edits: [["    startNumber := counter\n", "    startNumber := max(counter, 1)\n"]],
    breaks: "SerialEquivalence",
    only: ["SerialEquivalence"],
  },
  {
    what: "a transaction counts as finished before it has written everything",
    edits: [["action commit when phase = Writing ∧ written = writeSet {", "action commit when phase = Writing {"]],
    breaks: "CommittedIsWritten",
  },
  {
    what: "an aborted transaction keeps its local copies",
    edits: [["    copies := { o: None for o in Object }\n", ""]],
    breaks: "SerialEquivalence",
    only: ["SerialEquivalence"],
  },
  {
    what: "without validation, there is no equivalent serial execution",
    edits: [["action validate when phase = Validating ∧ isValid {", "action validate when phase = Validating {"]],
    breaks: "SerialExecution",
    only: ["SerialExecution"],
  },
  {
    what: "a transaction ends while another one writes",
    edits: [["phase = Reading ∧ (Parallel ∨ active = {}) {", "phase = Reading {"]],
    breaks: "SerialExecution",
    only: ["SerialExecution"],
  },
]);

mutants("models/conflict-resolution.spec", [
  {
    what: "each replica prefers its own version when timestamps are equal",
    edits: [
      [
        "LastWrite: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬isLater(w, v) },",
        "LastWrite: if mine = {} ∨ (∃ w ∈ theirs: ∀ v ∈ mine: w.time > v.time) then theirs else mine,",
      ],
    ],
    breaks: "StrongConvergence",
  },
  {
    what: "a replica does not advance its time on receiving a message",
    edits: [["    time := max(time, msg.time)\n", ""]],
    breaks: "LastWins",
  },
  {
    what: "a merge keeps only the versions that both replicas have",
    edits: [["Merge: { v for v in mine ∪ theirs where", "Merge: { v for v in mine ∩ theirs where"]],
    breaks: "NoLostWrite",
    config: "merge",
  },
  {
    what: "a merge discards the local versions",
    edits: [["Merge: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬replaces(w, v) },", "Merge: theirs,"]],
    breaks: "NoLostWrite",
    config: "merge",
    only: ["NoLostWrite"],
  },
  {
    what: "a write does not advance the vector clock",
    edits: [["    clock[self] += 1\n    let version", "    let version"]],
    breaks: "StrongConvergence",
  },
]);
