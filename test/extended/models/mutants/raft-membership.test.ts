/** Mutants of Raft's membership changes, each labelled with the section of Ongaro's thesis whose rule it breaks. */
import { mutants } from "./mutants.ts";

mutants("models/raft-membership.spec", [
  {
    what: "§4.1: one step may change any number of members",
    edits: [["len((wanted ∖ members) ∪ (members ∖ wanted)) = 1", "True"]],
    breaks: "LeaderCompleteness",
    settings: "loss.total = 0, MaxLog = 3",
    only: ["LeaderCompleteness", "ElectionSafety"],
  },
  {
    what: "§4.1: a change starts before the previous one is committed",
    edits: [["        ∧ configurationIndex ≤ commitIndex\n        ∧ wanted", "        ∧ wanted"]],
    breaks: "OneChangeAtATime",
    settings: "MaxLog = 3, MaxChanges = 2, loss.total = 0",
    only: ["OneChangeAtATime"],
    noticedBy: "twoChanges",
  },
  {
    what: "§4.3: the majority of the new members is enough in a joint configuration",
    edits: [
      [
        "isQuorum(servers ∩ oldMembers, oldMembers)\n    ∧ isQuorum(servers ∩ newMembers",
        "isQuorum(servers ∩ newMembers",
      ],
    ],
    breaks: "LeaderCompleteness",
    config: "joint",
    settings: "MaxElections = 2, loss.total = 0",
    only: ["LeaderCompleteness", "ElectionSafety"],
    noticedBy: "twoLeaders",
  },
  {
    what: "§4.3: the leader does not wait for the joint configuration to commit",
    edits: [["configuration is Joint ∧ configurationIndex ≤ commitIndex", "configuration is Joint"]],
    breaks: "LeaderCompleteness",
    config: "joint",
    settings: "MaxElections = 2, loss.total = 0",
    only: ["LeaderCompleteness", "ElectionSafety"],
    noticedBy: "joint",
  },
  {
    what: "§3.6: a server votes for a candidate whose log is out of date",
    edits: [["votedFor ∈ {None, Some(candidate)} ∧ upToDate", "votedFor ∈ {None, Some(candidate)}"]],
    breaks: "LeaderCompleteness",
  },
  {
    what: "§3.4: a server does not record its vote",
    edits: [["    if grant { votedFor := Some(candidate) }\n", ""]],
    breaks: "ElectionSafety",
  },
  {
    what: "§3.5: a leader does not update matchIndex",
    edits: [
      [
        "matchIndex[follower] := max(matchIndex[follower], msg.matchIndex)",
        "matchIndex[follower] := matchIndex[follower]",
      ],
    ],
    breaks: "StableLeaderCommits",
    only: ["StableLeaderCommits"],
  },
  {
    what: "§3.5: a leader does not decrement nextIndex after a rejection",
    edits: [["nextIndex[follower] := max(1, nextIndex[follower] - 1)", "nextIndex[follower] := nextIndex[follower]"]],
    breaks: "StableLeaderCommits",
    config: "goesBack",
  },
]);
