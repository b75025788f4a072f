/** Mutants of Raft's log compaction, each labelled with the section of Ongaro's thesis whose rule it breaks. */
import { mutants } from "./mutants.ts";

mutants("models/raft-compaction.spec", [
  {
    what: "§5.1: a snapshot covers unapplied entries",
    edits: [["    let lastIndex = lastApplied\n", "    let lastIndex = lastLogIndex\n"]],
    breaks: "SnapshotIsCommitted",
    only: ["SnapshotIsCommitted"],
  },
  {
    what: "§5.1: the log is not discarded after a snapshot",
    edits: [["state: machine }\n    log := rest\n", "state: machine }\n"]],
    breaks: "log becomes [{term: 1}, {term: 1}, {term: 1}], which exceeds its capacity of 2",
  },
  {
    what: "§5.1: a snapshot omits the term of its last entry",
    edits: [["lastTerm: termAt(lastIndex)", "lastTerm: 0"]],
    breaks: "MachineFollowsTheLog",
  },
  {
    what: "§5.1: a restarted server has an empty state machine",
    edits: [["volatile machine: Machine = snapshot.state", "volatile machine: Machine = []"]],
    breaks: "MachineFollowsTheLog",
    config: "restarts",
    only: ["MachineFollowsTheLog"],
  },
  {
    what: "figure 5.3: an older snapshot replaces a newer one",
    edits: [["      if lastIndex > snapshot.lastIndex {", "      if True {"]],
    breaks: "log[index - snapshot.lastIndex] does not exist: the index is -1, but the sequence is empty",
  },
  {
    what: "figure 5.3: a follower discards the entries after the snapshot",
    edits: [["    let rest = if follows then log", "    let rest = if False then log"]],
    breaks: "MachineFollowsTheLog",
    only: ["MachineFollowsTheLog"],
  },
  {
    what: "figure 5.3: the state machine is not reset from the snapshot",
    edits: [["        if lastApplied < lastIndex { reset() }\n", ""]],
    breaks: "MachineFollowsTheLog",
    only: ["MachineFollowsTheLog"],
  },
  {
    what: "figure 5.3: the leader ignores the response to a snapshot",
    edits: [["if role = Leader ∧ msg.term = currentTerm { progress(follower, msg.matchIndex) }", ""]],
    breaks: "StableLeaderBringsUpToDate",
    only: ["StableLeaderBringsUpToDate"],
  },
]);
