/// A Raft state machine as written in Day 49, "Consensus implementation" (see docs/sources.md). `commit_entries` applies
/// the log from the first entry for every new commit index, so earlier commands, such as increments, take effect twice.
///
/// Line numbers refer to that article. Each `.await` ends a step, so each step applies one command. The commit index
/// comes from the leader, which the source does not include; the model picks any value that is not lower than the
/// previous one. The log is read under a lock and does not change during a call.
model RaftCommitEntries
  cites "Day 49: 高级分布式系统语义分析", "RaftNode::commit_entries"

param Entries = 3
/// False: the code as written. True: the fixed version, which resumes after the last applied entry.
param Remembers = False

/// The number of times each log entry has been applied to the state machine, capped at 2.
state applied: Map<Index, 0..2> = { i: 0 for i in Index }
/// The first entry that has not been applied.
state next: 1..Entries+1 = 1
type Index = 1..Entries

process Server as server {
  volatile commitIndex: 0..Entries = 0
  volatile i: 0..Entries = 0  // the loop variable: the number of entries processed so far

  task commitEntries {
    step call {
      pick told in commitIndex..Entries  // model only: the leader's commit index
      commitIndex := told  // commit_entries, line 1347: the argument
      // commit_entries, line 1350: for i in 0..commit_index. Fix: start at the first unapplied entry.
      i := if Remembers then next - 1 else 0
    }
    step apply when (∀ j ∈ Index: applied[j] < 2) {
      if i ≥ commitIndex { goto call }  // commit_entries, line 1356
      applied[i + 1] += 1  // commit_entries, lines 1351 and 1352: the entry at i, counted from 0
      if next = i + 1 { next := i + 2 }  // commit_entries, line 1352: track the first unapplied entry
      i += 1  // commit_entries, line 1350
      goto apply  // commit_entries, line 1350
    }
  }
}
fair weak Server

/// State machine safety for a single server: each command takes effect at most once.
invariant AppliedOnce cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3: lastApplied": ∀ i ∈ Index: applied[i] ≤ 1
/// Commands are applied in log order, without gaps.
invariant InOrder: ∀ i, j ∈ Index: i < j ∧ applied[j] > 0 → applied[i] > 0
reachable EverythingApplied: ∀ i ∈ Index: applied[i] > 0
terminal when ∃ i ∈ Index: applied[i] > 1

/// The intended behaviour: a single call applies each committed entry once.
run toldOnce {
  server.call with { told: 2 }
  server.apply
  server.apply
  server.apply
  expect applied[1] = 1 ∧ applied[2] = 1 ∧ applied[3] = 0
}

check default { } expect violates AppliedOnce
check twin { Remembers = True } expect holds
