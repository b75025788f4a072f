/**
 * One mutant for each rule of the papers that the other files do not cover. Each is detected by one of the model's own
 * checks, with unchanged settings. One rule has no mutant: installing a snapshot from an earlier leader (figure 5.3 of
 * Ongaro's thesis) is harmless, because snapshots contain only committed entries.
 */
import { brokenRules } from "./mutants.ts";

brokenRules("three-phase-commit", [
  ["a site that aborts votes yes", "reply Vote { yes }", "reply Vote { yes: True }", "deadlocks"],
  ["a no vote counts as yes", "self = s1 ∧ msg.yes {", "self = s1 {", "deadlocks"],
  [
    "votes count as acknowledgements",
    "    answers := {}\n    broadcast Prepare",
    "    broadcast Prepare",
    "NobodyIsAhead",
  ],
  ["the coordinator waits for the vote of a site that has failed", " ∨ p ∉ operational ∪ answers", "", "deadlocks"],
  ["the coordinator does not abort after a no vote", "sent(Vote { yes: False } from p) ∨ ", "", "deadlocks"],
  [
    "a site acknowledges without being prepared",
    "    phase := Prepared\n    reply Ack",
    "    reply Ack",
    "NobodyIsAhead",
  ],
  ["a backup waits for sites that have failed", "= operational ∖ {self} ⊆", "= Site ∖ {self} ⊆", "deadlocks"],
  ["a running site is considered failed", " ∧ (¬up(site) ∨ partitioned(self, site))", "", "NobodyIsAhead"],
  ["any site may take over", " ∧ (∀ p ∈ operational: self ≤ p)", "", "Termination"],
  [
    "a backup does not announce its decision",
    "{ broadcast Decision { commit: phase = Committed } }",
    "{ }",
    "deadlocks",
  ],
  [
    "a site that has decided adopts the backup's state",
    "if ¬decided { phase := msg.phase }",
    "phase := msg.phase",
    "Durability",
  ],
  ["a site does not adopt the backup's state", "if ¬decided { phase := msg.phase }", "", "NobodyIsAhead"],
  ["a backup that is prepared aborts", "decide(phase = Prepared)", "decide(False)", "Atomicity"],
  [
    "a site that has voted aborts when it restarts",
    "if phase = Initial { phase := Aborted }",
    "if ¬decided { phase := Aborted }",
    "Atomicity",
  ],
  ["a site forgets its state in a crash", "durable phase", "volatile phase", "Durability"],
  ["a restarted site does not announce its recovery", "    broadcast Recovered\n", "", "deadlocks"],
]);

brokenRules("saga", [
  ["§4: the saga's status is not logged", "durable status", "volatile status", "Durability"],
  [
    "§4: a request that is lost is not repeated",
    "ended < begun { send Execute to Service[begun] }",
    "ended < begun { }",
    "Termination",
  ],
  [
    "§1: the response to an earlier transaction completes the current one",
    "if status = Running ∧ index(service) = begun { ended",
    "if status = Running { ended",
    "AllOrNothing",
    "doubled",
  ],
  [
    "§4: the response to another compensation completes the current one",
    "Compensating ∧ index(service) = begun",
    "Compensating ∧ begun > 0",
    "AllOrNothing",
    "doubled",
  ],
  [
    "§4: a saga is aborted before all compensations have run",
    "Compensating ∧ begun = 0",
    "Compensating",
    "AllOrNothing",
  ],
  [
    "§2: a saga that has ended is aborted",
    "abortSaga when status = Running",
    "abortSaga when status ≠ Aborted",
    "Durability",
  ],
  ["§1: a compensation undoes nothing", "if outcome[saga_] = Done { free += 1 }", "", "ExactlyOnce"],
]);

brokenRules("byzantine-generals", [
  [
    "step (1): the commander does not send his own value",
    "if depth = 1 then order else",
    "if depth = 1 then Attack else",
    "IC2",
  ],
  ["A2: a lieutenant does not check the sender of a message", "when sender = commander ∧ ", "when ", "IC2"],
  ["A3: a missing message is not noticed", "miss when byzantine(commander)", "miss when False", "deadlocks"],
  [
    "A1: a loyal general's message is altered in transit",
    "{ hear(msg.order) }",
    "{ pick heard in Order; hear(heard) }",
    "IC2",
  ],
  [
    "step (3): a lieutenant ignores the commander's value",
    "where obtained[d][g] =",
    "where g ≠ self ∧ obtained[d][g] =",
    "IC2",
  ],
  [
    "step (3): a lieutenant breaks a tie with the commander's value",
    "> len(lieutenants) then Attack else Retreat",
    "+ (if obtained[d][self] = Some(Attack) then 1 else 0) > len(lieutenants) then Attack else Retreat",
    "IC1",
    "five",
  ],
  [
    "step (2): OM(m) calls OM(0) at once",
    "    use(majority(depth))",
    "    use(if depth = 1 then majority(depth) else obtained[depth][self].value)",
    "IC1",
    "seven",
  ],
]);

brokenRules("optimistic-transactions", [
  [
    "§4: the start number is read at the end of the read phase",
    "    finishNumber := counter\n",
    "    finishNumber := counter\n    startNumber := counter\n",
    "SerialEquivalence",
  ],
  [
    "§4: validation skips the last finished transaction",
    "t.number ≤ finishNumber",
    "t.number < finishNumber",
    "SerialEquivalence",
  ],
  [
    "condition 3: only the write set is compared with concurrent writes",
    "(readSet ∪ writeSet)",
    "writeSet",
    "SerialEquivalence",
    "parallel",
  ],
  [
    "§5: a validating transaction is not added to the active set",
    "    insert self into active\n",
    "",
    "SerialEquivalence",
  ],
  [
    "§5: an invalid transaction stays in the active set",
    "¬isValid {\n    remove self from active",
    "¬isValid {",
    "deadlocks",
  ],
  [
    "§3.2: a transaction reuses the previous transaction's number",
    "number := counter\n    remove",
    "number := counter - 1\n    remove",
    "SerialEquivalence",
  ],
  [
    "§2: a transaction writes before it is validated",
    "when phase = Writing ∧ object ∈",
    "when phase ∈ {Validating, Writing} ∧ object ∈",
    "Consistency",
  ],
]);

brokenRules("conflict-resolution", [
  ["a write does not advance the time", "    time += 1\n", "", "LastWins"],
  [
    "a replica does not merge the sender's vector clock",
    "    clock := { r: max(clock[r], msg.clock[r]) for r in Replica }\n",
    "",
    "StrongConvergence",
  ],
  [
    "a write replaces a concurrent write",
    "w ∈ mine ∪ theirs: ¬replaces(w, v)",
    "w ∈ mine ∪ theirs: ¬isLater(w, v)",
    "NoLostWrite",
    "merge",
  ],
  ["the last write loses", "w ∈ mine ∪ theirs: ¬isLater(w, v) }", "w ∈ mine ∪ theirs: ¬isLater(v, w) }", "LastWins"],
  ["the first write loses", "¬isLater(v, w) }", "¬isLater(w, v) }", "FirstWins", "firstWrite"],
  ["a merge keeps superseded versions", "where ∀ w ∈ mine ∪ theirs: ¬replaces(w, v)", "", "OnlyConflictsStay", "merge"],
]);

brokenRules("raft-membership", [
  [
    "§4.1: a server uses a configuration only when it is committed",
    "i in 1..lastLogIndex where log[i].content is Change",
    "i in 1..commitIndex where log[i].content is Change",
    "OneChangeAtATime",
    "twoChanges",
  ],
  [
    "§4.3: the majority of the old members is enough in a joint configuration",
    "\n    ∧ isQuorum(servers ∩ newMembers, newMembers)",
    "",
    "LeaderCompleteness",
    "twoLeaders",
  ],
  [
    "§4.2.2: servers outside the configuration count towards a quorum",
    "isQuorum(servers ∩ all, all)",
    "2 * len(servers) > len(all)",
    "LeaderCompleteness",
    "twoLeaders",
  ],
  [
    "§4.2.2: a removed leader does not step down",
    "if role = Leader ∧ self ∉ members ∧ configurationIndex ≤ commitIndex { becomeFollower() }",
    "",
    "RemovedLeaderLeaves",
  ],
  [
    "raft-dev, 2015: a leader changes the membership before it has committed anything",
    "(committedInThisTerm ∧ len",
    "(len",
    "LeaderCompleteness",
    "rivals",
  ],
]);

brokenRules("raft-compaction", [
  ["§5.1: the snapshot is lost in a crash", "durable snapshot", "volatile snapshot", "CommittedIsKept", "restarts"],
  [
    "figure 5.3: entries that conflict with a snapshot are kept",
    " ∧ termAt(lastIndex) = msg.snapshot.lastTerm",
    "",
    "LogFollowsTheSnapshot",
    "conflicts",
  ],
  [
    "figure 5.3: installing a snapshot does not advance commitIndex",
    "        commitIndex := max(commitIndex, lastIndex)\n",
    "",
    "MachineFollowsTheLog",
  ],
  [
    "§5.1: a follower that lacks only the snapshot's last entry is not sent the snapshot",
    "nextIndex[follower] ≤ snapshot.lastIndex",
    "nextIndex[follower] < snapshot.lastIndex",
    "StableLeaderBringsUpToDate",
  ],
]);

brokenRules("voting", [
  ["an acceptor votes below its promise", "∧ b ≥ promised", "∧ True", "Consensus"],
  ["a promise is taken back", " when b > promised", "", "Consensus"],
  ["the quorum need not have promised", "(∀ a ∈ Q: a.promised ≥ b)", "True", "Consensus"],
  ["a minority is a quorum", "where isQuorum(Q)", "where Q ≠ {}", "Consensus"],
]);

brokenRules("transaction-commit", [
  ["a manager commits before all are prepared", " ∧ canCommit {", " {", "Consistent"],
  ["a manager aborts after another has committed", " ∧ notCommitted {", " {", "Consistent"],
]);
