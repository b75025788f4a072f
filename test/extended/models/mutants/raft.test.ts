/** Mutants of Raft, each labelled with the section of the paper whose rule it breaks. */
import { describe, expect, it } from "vitest";
import { exploreMachine, follow, machineOf } from "../../../e2e/models/model.ts";
import { mutants } from "./mutants-after.ts";

const quiet = "restart.total = 0, loss.total = 0";
const elects = (leader: string, voter: string) => [`${leader}.timeout`, ...asks(leader, voter)];
const asks = (candidate: string, voter: string) => [
  `${candidate}.requestVote(${voter})`,
  `${voter}.on RequestVote from ${candidate}`,
  `${candidate}.on RequestVoteResponse from ${voter}`,
];
const sends = (leader: string, follower: string) => [
  `${leader}.appendEntries(${follower})`,
  `${follower}.on AppendEntries from ${leader}`,
  `${leader}.on AppendEntriesResponse from ${follower}`,
];

/** Figure 8 of the paper with three servers instead of five, up to (c), where a majority stores s1's old entry. */
const figure8 = [
  ...elects("s1", "s3"),
  "s1.clientRequest(v1)", // (a): an entry of term 1 on s1
  "s3.timeout",
  ...asks("s3", "s1"),
  ...asks("s3", "s2"),
  "s3.clientRequest(v1)", // (b): an entry of term 2 on s3
  ...elects("s1", "s2"),
  ...sends("s1", "s2"), // rejected, because s2 lacks the preceding entry
  "s1.appendEntries(s2)",
  "s2.on AppendEntries from s1", // (c): s1 leads in term 3, and the entry of term 1 is on s1 and s2
];

/** s1's log differs from the other logs at index 1. s2 is the leader and has committed its entry at that index. */
const divergent = [
  ...elects("s1", "s2"),
  "s1.clientRequest(v1)", // term 1, on s1 only
  ...elects("s2", "s3"),
  "s2.clientRequest(v1)", // term 2
  ...sends("s2", "s3"),
  "s2.apply",
  ...sends("s2", "s3"), // tells s3 that the entry is committed
];

/** A leader that has committed two entries and applied neither. */
const twoCommitted = [...elects("s1", "s2"), "s1.clientRequest(v1)", "s1.clientRequest(v2)", ...sends("s1", "s2")];

/**
 * s2 has committed an entry on s2 and s3, while an entry that s1 sent as the previous leader is still in flight to s3.
 */
const delayed = [
  ...elects("s1", "s2"),
  "s1.clientRequest(v1)",
  "s1.appendEntries(s3)",
  ...elects("s2", "s3"),
  "s2.clientRequest(v1)",
  ...sends("s2", "s3"),
];

mutants("models/raft.spec", [
  {
    what: "§5.2: a refusal counts as a vote",
    edits: [["msg.term = currentTerm ∧ msg.voteGranted {", "msg.term = currentTerm {"]],
    breaks: "ElectionSafety",
    settings: quiet,
  },
  {
    what: "§5.2: a server votes for several candidates in one term",
    edits: [
      ["msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate", "msg.term = currentTerm ∧ upToDate"],
    ],
    breaks: "ElectionSafety",
    settings: quiet,
  },
  {
    what: "§5.2: a server does not record its vote",
    edits: [["    if grant { votedFor := Some(candidate) }\n", ""]],
    breaks: "ElectionSafety",
    settings: quiet,
  },
  {
    what: "§5.2: a candidate does not vote for itself",
    edits: [["    votedFor := Some(self)\n", ""]],
    breaks: "ElectionSafety",
    settings: quiet,
  },
  {
    what: "§5.2: a candidate leads without a majority",
    edits: [
      ["if agrees(votesGranted) { becomeLeader() }", ""],
      ["    votesGranted := {self}\n", "    becomeLeader()\n"],
    ],
    breaks: "ElectionSafety",
    settings: quiet,
  },
  {
    what: "figure 2: the vote is not on stable storage",
    edits: [["durable votedFor", "volatile votedFor"]],
    breaks: "ElectionSafety",
    settings: "restart.total = 1, loss.total = 0",
    only: ["ElectionSafety"],
  },
  {
    what: "figure 2: the log is not on stable storage",
    edits: [["durable log", "volatile log"]],
    breaks: "LeaderCompleteness",
    settings: "restart.total = 1, loss.total = 0",
    only: ["LeaderCompleteness"],
  },
  {
    what: "§5.2: votes from an earlier term count",
    edits: [["role = Candidate ∧ msg.term = currentTerm ∧ msg.voteGranted", "role = Candidate ∧ msg.voteGranted"]],
    breaks: "ElectionSafety",
    settings: `MaxElections = 3, ${quiet}`,
    noticedBy: "terms",
  },
  {
    what: "§5.4.1: a server votes for a candidate whose log is out of date",
    edits: [["votedFor ∈ {None, Some(candidate)} ∧ upToDate", "votedFor ∈ {None, Some(candidate)}"]],
    breaks: "LeaderCompleteness",
    settings: quiet,
  },
  {
    what: "§5.3: a follower does not compare the previous entry",
    edits: [
      [
        "if msg.prevLogIndex > lastLogIndex ∨ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm {",
        "if msg.prevLogIndex > lastLogIndex {",
      ],
    ],
    breaks: "StateMachineSafety",
    settings: `MaxTerm = 3, MaxElections = 3, ${quiet}`,
    after: divergent,
    noticedBy: "terms",
  },
  {
    what: "§5.3: a follower appends an entry after a mismatched previous entry",
    edits: [
      [
        "if msg.prevLogIndex > lastLogIndex ∨ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm {",
        "if msg.prevLogIndex > lastLogIndex {",
      ],
    ],
    breaks: "LogMatching",
    settings: `MaxTerm = 3, MaxElections = 3, MaxLog = 2, ${quiet}`,
    only: ["LogMatching"],
    after: divergent,
    noticedBy: "terms",
  },
  {
    what: "§5.3: a follower keeps entries that conflict",
    edits: [
      [
        "          if index ≤ lastLogIndex ∧ log[index].term ≠ msg.entries[i].term { log := log[1..index-1] }  // rule 3\n",
        "",
      ],
    ],
    breaks: "StateMachineSafety",
    settings: quiet,
    only: ["StateMachineSafety"],
  },
  {
    what: "§5.1: a follower accepts entries from a leader of an earlier term",
    edits: [["if msg.term < currentTerm {", "if False {"]],
    breaks: "LeaderCompleteness",
    settings: `MaxTerm = 3, MaxElections = 3, InFlight = 2, ${quiet}`,
    only: ["LeaderCompleteness"],
    after: delayed,
  },
  {
    what: "§5.3: an entry that one server stores is committed",
    edits: [["agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ n })", "matchIndex[self] = 0"]],
    breaks: "LeaderCompleteness",
    settings: `Heartbeats = True, ${quiet}`,
    noticedBy: "logs",
  },
  {
    what: "§5.3: an entry is applied before it is committed",
    edits: [["action apply when commitIndex > lastApplied {", "action apply when lastLogIndex > lastApplied {"]],
    breaks: "StateMachineSafety",
    settings: quiet,
    only: ["StateMachineSafety"],
  },
  {
    what: "§5.3: committed entries are applied in reverse order",
    edits: [
      [
        "applied[lastApplied] := Some(log[lastApplied])",
        "applied[commitIndex - lastApplied + 1] := Some(log[commitIndex - lastApplied + 1])",
      ],
    ],
    breaks: "AppliedInOrder",
    settings: `MaxLog = 2, Values = 2, ${quiet}`,
    after: twoCommitted,
    noticedBy: "logs",
  },
  {
    what: "§5.3: only the last committed entry is applied",
    edits: [["    lastApplied += 1\n", "    lastApplied := commitIndex\n"]],
    breaks: "AppliedInOrder",
    settings: `MaxLog = 2, Values = 2, ${quiet}`,
    after: twoCommitted,
    noticedBy: "logs",
  },
  {
    what: "§5.3: the preceding entry is applied instead",
    edits: [
      ["    lastApplied += 1\n", ""],
      ["Some(log[lastApplied])\n", "Some(log[max(1, lastApplied)])\n    lastApplied += 1\n"],
      ["applied[lastApplied] := ", "applied[lastApplied + 1] := "],
    ],
    breaks: "AppliedInOrder",
    settings: `MaxLog = 2, Values = 2, ${quiet}`,
    after: twoCommitted,
    noticedBy: "logs",
  },
  {
    what: "figure 2: lastApplied survives a restart although commitIndex does not",
    edits: [["volatile lastApplied", "durable lastApplied"]],
    breaks: "AppliedInOrder",
    settings: "restart.total = 1, loss.total = 0",
    only: ["AppliedInOrder"],
  },
  {
    what: "§5.4.2, figure 8: an entry of an earlier term is committed because a majority stores it",
    edits: [["log[n].term = currentTerm ∧ agrees(", "agrees("]],
    breaks: "LeaderCompleteness",
    settings: `MaxTerm = 4, MaxElections = 4, ${quiet}`,
    after: figure8,
    noticedBy: "terms",
  },
  {
    what: "§5.1: a leader does not step down when it sees a higher term",
    edits: [["    votedFor := None\n    becomeFollower()\n", "    votedFor := None\n"]],
    breaks: "ElectionSafety",
    settings: quiet,
  },
]);

/** Controls for the mutants above: from the same states, the unmodified model violates no property. */
describe("models/raft.spec without mutations", () => {
  const settled = [
    ["figure 8", figure8, `MaxTerm = 4, MaxElections = 4, ${quiet}`],
    ["divergent logs", divergent, `MaxTerm = 3, MaxElections = 3, ${quiet}`],
    ["a delayed message", delayed, `MaxTerm = 3, MaxElections = 3, InFlight = 2, ${quiet}`],
  ] as const;
  it.each(settled)("satisfies its properties after %s", async (_, steps, settings) => {
    const machine = machineOf("models/raft.spec", { settings });
    const safety = machine.model.properties
      .filter(({ kind }) => !["reachable", "refinement"].includes(kind))
      .map(({ name }) => name);
    const found = await exploreMachine(machine, { only: safety, maxStates: 4_000 }, [follow(machine, steps)]);
    expect(["holds", "inconclusive"]).toContain(found.verdict);
  });
});
