/// A Raft follower's log as written in Day 49, "Consensus implementation" (see docs/sources.md). `append_entries`
/// checks the new entries but never the entry that precedes them. A follower that missed an entry therefore appends all
/// later entries at the wrong indices. It also appends a duplicate of any matching entry that it already has.
///
/// Line numbers refer to that article. The source has no leader, so the model uses Raft's (Ongaro & Ousterhout, USENIX
/// ATC 2014, §5.3): it sends the entries from `nextIndex` onwards along with the previous index, decrements `nextIndex`
/// when the follower rejects them, and resends unanswered requests. All entries have the same term, so the log is never
/// truncated: both bugs occur without any conflict.
model RaftAppendEntries
  cites "Day 49: 高级分布式系统语义分析", "RaftNode::append_entries"

param MaxIndex = 2
/// False: the code as written. True: the fixed version, which checks the previous entry and appends only missing entries.
param LooksFirst = False

type Entry = { term: 1..1, index: 1..MaxIndex }

message Append { previous: 0..MaxIndex, entries: Seq<Entry, MaxIndex> } from Leader to Follower
message Success { match: 0..MaxIndex } from Follower to Leader
message Failure from Follower to Leader
network unordered capacity 1 overflow block  // the leader awaits each response or abandons the call
fault loss { total: 2 }

process Leader as leader {
  durable log: Seq<Entry, MaxIndex> = []
  durable nextIndex: 1..MaxIndex+1 = MaxIndex + 1

  action propose when len(log) < MaxIndex { append { term: 1, index: len(log) + 1 } to log }
  // Sends the log from `nextIndex` onwards. Like a newly elected leader, this one assumes that the follower has the rest.
  action replicate when nextIndex ≤ len(log) {
    send Append { previous: nextIndex - 1, entries: log[nextIndex..len(log)] } to follower
  }
  action elected when len(log) > 0 ∧ nextIndex > len(log) { nextIndex := len(log) }
  on Success { nextIndex := msg.match + 1 }
  on Failure when nextIndex > 1 { nextIndex -= 1 }
}

process Follower as follower {
  /// Twice the correct maximum length, so that the bug shows up as a property violation and not as an overflow.
  durable log: Seq<Entry, 2 * MaxIndex> = []

  on Append when len(log) + len(msg.entries) ≤ 2 * MaxIndex {
    // append_entries, line 1331: the previous entry is not checked. Fix 1 of 2: reject the request if it is missing.
    if LooksFirst ∧ msg.previous > len(log) { reply Failure; return }
    for i in 1..len(msg.entries) {  // append_entries, line 1333
      let entry = msg.entries[i]
      // Fix 2 of 2: skip entries that are already in the log.
      if ¬LooksFirst ∨ entry.index > len(log) {
        if entry.index ≤ len(log) {  // append_entries, line 1334
          if log[entry.index].term ≠ entry.term { log := log[1..entry.index-1] }  // append_entries, lines 1336 and 1338
        }
        append entry to log  // append_entries, line 1341
      }
    }
    reply Success { match: msg.previous + len(msg.entries) }  // append_entries, line 1344
  }
}

/// The entry with index i is at position i in the log.
invariant EntryAtItsIndex cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3": ∀ i ∈ 1..len(follower.log):
  follower.log[i].index = i
/// The follower's log is a prefix of the leader's. Day 49 itself lists sequential consistency among Raft's guarantees.
invariant LogMatching cites "Day 49: 高级分布式系统语义分析", "Raft安全机制: 顺序一致性": ∀ i ∈ 1..len(follower.log):
  i ≤ len(leader.log) ∧ follower.log[i] = leader.log[i]
reachable Replicated: len(leader.log) = MaxIndex ∧ follower.log = leader.log
terminal when True

/// The intended behaviour: no message is lost, and the follower's log equals the leader's.
run inOrder {
  leader.propose
  leader.elected
  leader.replicate
  deliver Append from leader to follower; deliver Success from follower to leader
  leader.propose
  leader.replicate
  deliver Append from leader to follower
  expect len(follower.log) = 2 ∧ follower.log = leader.log
}

check default { } expect violates EntryAtItsIndex
check twin { LooksFirst = True } expect holds
