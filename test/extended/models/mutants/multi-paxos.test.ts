/** Mutants of Multi-Paxos, each labelled with the section of "Paxos Made Simple" whose rule it breaks. */
import { mutants } from "./mutants.ts";

mutants("models/multi-paxos.spec", [
  {
    what: "§3: one promise is enough to lead",
    edits: [["phase = Preparing ∧ isQuorum(promises)", "phase = Preparing ∧ promises ≠ {}"]],
    breaks: "P2b",
  },
  {
    what: "§3: a leader ignores the proposals reported in promises",
    edits: [["highest[i] := higher(highest[i], msg.accepted[i])", "highest[i] := highest[i]"]],
    breaks: "P2b",
  },
  {
    what: "§3: a leader proposes no-ops instead of the reported values",
    edits: [["Some(proposal): proposal.value, None: NoOp", "Some(_): NoOp, None: NoOp"]],
    breaks: "P2b",
  },
  {
    what: "§3: a leader continues after its last known slot instead of the last reported slot",
    edits: [["next := lastReported + 1", "next := firstUnknown"]],
    breaks: "OneProposalPerNumber",
  },
  {
    what: "§3: an acceptor does not record its promise",
    edits: [["    promised := msg.number\n    reply", "    reply"]],
    breaks: "P2b",
  },
  {
    what: "§3: an acceptor reports only the first slot",
    edits: [["if i ≥ msg.first then accepted[i]", "if i = msg.first then accepted[i]"]],
    breaks: "P2b",
    config: "again",
    only: ["P2b"],
  },
  {
    what: "§2.2: an acceptor ignores its promise",
    edits: [
      [
        "  on Accept when msg.number ≥ promised {\n    promised := msg.number",
        "  on Accept {\n    promised := promised",
      ],
    ],
    breaks: "P2b",
  },
  {
    what: "§2.3: a server learns a value from a single acceptor",
    edits: [["log[msg.slot] = None ∧ acceptedByMajority(msg.number, msg.slot, msg.value)", "log[msg.slot] = None"]],
    breaks: "SameSequence",
    only: ["SameSequence", "Agreement"],
  },
  {
    what: "§2.2: a restarted server reuses its proposal number",
    edits: [["durable round", "volatile round"]],
    breaks: "OneProposalPerNumber",
    config: "restarts",
    only: ["OneProposalPerNumber"],
  },
  {
    what: "§2.3: a server executes a value that a single acceptor accepted",
    edits: [["log[msg.slot] = None ∧ acceptedByMajority(msg.number, msg.slot, msg.value)", "log[msg.slot] = None"]],
    breaks: "ReplicatedLog",
    only: ["ReplicatedLog"],
  },
  {
    what: "§3: a leader does not advance to the next slot",
    edits: [["    next += 1\n", ""]],
    breaks: "does not reach Learned",
    settings: "Acceptors = 2, Servers = 1",
    only: ["Learned"],
  },
  {
    what: "§3: a new leader does not repropose the reported values",
    edits: [
      [
        "for i in firstUnknown..lastReported where log[i] = None {",
        "for i in lastReported+1..lastReported where log[i] = None {",
      ],
    ],
    breaks: "OneLeaderFinishes",
    only: ["OneLeaderFinishes"],
  },
  {
    what: "§3: a leader ignores the window α",
    edits: [["next ≤ Slots ∧ next < firstUnknown + Window", "next ≤ Slots"]],
    breaks: "GapsAreBounded",
  },
]);

mutants("models/multi-paxos-service.spec", [
  {
    what: "§2.3: a learner is sent the value of the wrong slot",
    edits: [["Chosen { slot, value: log[slot].value }", "Chosen { slot, value: log[1].value }"]],
    breaks: "Agreement",
    config: "pipeline",
    only: ["Agreement"],
  },
  {
    what: "§2.5: a proposal number is reused",
    edits: [["round += skipped + 1", "round := 1"]],
    breaks: "OneProposalPerNumber",
    config: "restarts",
  },
  {
    what: "§2.2: promises for the previous number count for a new number",
    edits: [["    promises := {}\n", ""]],
    breaks: "P2b",
    config: "restarts",
  },
]);
