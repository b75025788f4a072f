/**
 * Mistakes that small bounds hide: they need a crash, a message that overtakes another, or a third leader. Each is noticed by the
 * check that its model has for that, as it stands in the file.
 */
import { mutants } from "./mutants.ts";

mutants("models/paxos.spec", [
  {
    what: "§2.5: an acceptor forgets in a crash what it has accepted",
    edits: [["durable accepted", "volatile accepted"]],
    breaks: "P2b",
    config: "restarts",
  },
  {
    what: "§2.5: an acceptor forgets its promise in a crash",
    edits: [["durable promised", "volatile promised"]],
    breaks: "PromisesAreKept",
    config: "restarts",
  },
  {
    what: "§2.5: a proposer forgets its number in a crash",
    edits: [["durable round", "volatile round"]],
    breaks: "Validity",
    config: "restarts",
  },
  {
    what: "§2.2: with a new number, the promises for the one before still count",
    edits: [["    promises := {}\n", ""]],
    breaks: "P2b",
    config: "anew",
  },
  {
    what: "§2.2: of the reported proposals the lowest is taken",
    edits: [["proposal.number > highest.value.number", "proposal.number < highest.value.number"]],
    breaks: "P2b",
    config: "ballots",
  },
  {
    what: "§2.2: a promise for an earlier number counts",
    edits: [["when phase = Preparing ∧ msg.number = number {", "when phase = Preparing {"]],
    breaks: "P2b",
    config: "anew",
  },
]);

mutants("models/multi-paxos.spec", [
  {
    what: "§2.5: an acceptor forgets in a crash what it has accepted",
    edits: [["durable accepted", "volatile accepted"]],
    breaks: "P2b",
    config: "restarts",
  },
  {
    what: "§2.2: of the reported proposals the lowest is taken",
    edits: [["other.value.number > one.value.number", "other.value.number < one.value.number"]],
    breaks: "P2b",
    config: "ballots",
  },
  {
    what: "§2.2: who accepts a proposal may still accept earlier ones",
    edits: [
      [
        "  on Accept when msg.number ≥ promised {\n    promised := msg.number\n",
        "  on Accept when msg.number ≥ promised {\n",
      ],
    ],
    breaks: "P2b",
    config: "ballots",
  },
  {
    what: "§2.2: with a new number, the promises for the one before still count",
    edits: [["    promises := {}\n", ""]],
    breaks: "P2b",
    config: "anew",
  },
]);

mutants("models/raft.spec", [
  {
    what: "§5.3: a follower cuts its log behind every message, not only where it conflicts",
    edits: [
      [
        "        let lastNewIndex = msg.prevLogIndex + len(msg.entries)\n",
        "        let lastNewIndex = msg.prevLogIndex + len(msg.entries)\n        log := log[1..lastNewIndex]\n",
      ],
    ],
    breaks: "AppliedInOrder",
    config: "reordered",
  },
  {
    what: "§5.4.1: the longer log is the more up-to-date one, whatever its terms",
    edits: [
      [
        "msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)",
        "msg.lastLogIndex ≥ lastLogIndex",
      ],
    ],
    breaks: "LeaderCompleteness",
    config: "terms",
  },
  {
    what: "§5.2: a candidate counts the votes of its last election, too",
    edits: [["    votesGranted := {self}\n", "    insert self into votesGranted\n"]],
    breaks: "ElectionSafety",
    config: "five",
  },
  {
    what: "§5.2: who has voted in one term has no vote in the next",
    edits: [["    currentTerm := newTerm\n    votedFor := None\n", "    currentTerm := newTerm\n"]],
    breaks: "does not reach SecondLeader",
    config: "two",
  },
]);

mutants("models/saga.spec", [
  {
    what: "§4: a service forgets in a crash what it has done",
    edits: [
      ["durable outcome", "volatile outcome"],
      ["durable free", "volatile free"],
    ],
    breaks: "PrefixInEffect",
  },
]);

mutants("models/zab.spec", [
  {
    what: "l.1.2: of the histories of the latest epoch, the first one is taken",
    edits: [["∨ (msg.currentEpoch = bestEpoch ∧ len(msg.history) > len(bestHistory))", ""]],
    breaks: "PrimaryIntegrity",
    config: "epochs",
  },
  {
    what: "l.1.2: the longest history is taken, whatever its epoch",
    edits: [
      [
        "msg.currentEpoch > bestEpoch ∨ (msg.currentEpoch = bestEpoch ∧ len(msg.history) > len(bestHistory))",
        "len(msg.history) > len(bestHistory)",
      ],
    ],
    breaks: "PrimaryIntegrity",
    config: "threeEpochs",
  },
]);
