/**
 * Bugs that small bounds hide, because they need a crash, reordered messages or a third leader. Each is detected by one
 * of the model's own checks, with unchanged settings.
 */
import { mutants } from "./mutants.ts";

mutants("models/paxos.spec", [
  {
    what: "§2.5: an acceptor loses its accepted proposal in a crash",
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
    what: "§2.2: promises for the previous number count for a new number",
    edits: [["    promises := {}\n", ""]],
    breaks: "P2b",
    config: "anew",
  },
  {
    what: "§2.2: the lowest reported proposal is adopted",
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
    what: "§2.5: an acceptor loses its accepted proposals in a crash",
    edits: [["durable accepted", "volatile accepted"]],
    breaks: "P2b",
    config: "restarts",
  },
  {
    what: "§2.2: the lowest reported proposal is adopted",
    edits: [["other.value.number > one.value.number", "other.value.number < one.value.number"]],
    breaks: "P2b",
    config: "ballots",
  },
  {
    what: "§2.2: accepting a proposal does not raise the promise",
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
    what: "§2.2: promises for the previous number count for a new number",
    edits: [["    promises := {}\n", ""]],
    breaks: "P2b",
    config: "anew",
  },
]);

mutants("models/raft.spec", [
  {
    what: "§5.3: a follower truncates its log after every message, even without a conflict",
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
    what: "§5.4.1: logs are compared by length only, ignoring terms",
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
    what: "§5.2: a candidate keeps the votes from its previous election",
    edits: [["    votesGranted := {self}\n", "    insert self into votesGranted\n"]],
    breaks: "ElectionSafety",
    config: "five",
  },
  {
    what: "§5.2: votedFor is not reset in a new term",
    edits: [["    currentTerm := newTerm\n    votedFor := None\n", "    currentTerm := newTerm\n"]],
    breaks: "does not reach SecondLeader",
    config: "two",
  },
]);

mutants("models/saga.spec", [
  {
    what: "§4: a service loses its outcomes in a crash",
    edits: [
      ["durable outcome", "volatile outcome"],
      ["durable free", "volatile free"],
    ],
    breaks: "PrefixInEffect",
  },
]);

mutants("models/zab.spec", [
  {
    what: "l.1.2: the first history from the latest epoch is selected instead of the longest",
    edits: [["∨ (msg.currentEpoch = bestEpoch ∧ len(msg.history) > len(bestHistory))", ""]],
    breaks: "PrimaryIntegrity",
    config: "epochs",
  },
  {
    what: "l.1.2: the longest history is selected regardless of its epoch",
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
