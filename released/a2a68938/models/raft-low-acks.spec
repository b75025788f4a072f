use "raft-permissive.spec"

/// Permissive Raft in which a follower may acknowledge fewer entries than it has stored. That only delays their
/// commitment, but against `raft-permissive.spec` it is a difference, which ends the check before it reaches any other.
/// `examples/pysyncobj` checks a library that acknowledges one entry too few.
model LowAcksRaft from PermissiveRaft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3"
  cites "分布式系统深度分析", "Raft算法"

process Server {
  /// §5.3 and figure 2: receiver implementation, rules 1 to 5. The reply names any of the entries that now match.
  replace on AppendEntries from leader {
    pick reaction in Reaction
    observe(msg.term, reaction)
    let isConsistent = msg.prevLogIndex ≤ lastLogIndex ∧ termAt(msg.prevLogIndex) = msg.prevLogTerm
    if reaction = Handle ∧ msg.term = currentTerm ∧ isConsistent {  // rules 1 and 2
      becomeFollower()
      for i in 1..len(msg.entries) {
        let index = msg.prevLogIndex + i
        if index ≤ lastLogIndex ∧ log[index].term ≠ msg.entries[i].term { log := log[1..index-1] }  // rule 3
        if index > lastLogIndex { append msg.entries[i] to log }  // rule 4
      }
      let lastNewIndex = msg.prevLogIndex + len(msg.entries)
      commitUpTo(min(msg.leaderCommit, lastNewIndex))  // rule 5
      pick acknowledged in 0..lastNewIndex
      reply AppendEntriesResponse { term: currentTerm, success: True, matchIndex: acknowledged, hint: 0 }
    }
  }
}

/// Two elections and one entry. `check compare` starts from this configuration, so it leaves every choice free.
check default { restart.total = 0 } expect holds

// Ignoring a message has the same effect as losing it, so the other checks need no `loss`.
/// One election, for a quick search.
check small { MaxElections = 1, restart.total = 0, loss.total = 0 }
  checks Validity, ReplicatedLog, EveryoneApplied, FollowerCaughtUp, HeartbeatAnswered, VoteRefused, EntriesRejected, LeaderResigned
  expect holds
/// With four servers, half of the votes are not a majority.
check four { Servers = 4, MaxTerm = 1, FreeReplies = False, restart.total = 0, loss.total = 0 }
  checks ElectionSafety
  expect holds
/// Two entries, so that a leader can send a part of its log that the follower cannot append yet.
check logs {
  MaxLog = 2,
  MaxElections = 1,
  Values = 2,
  AskOnce = True,
  FreeReplies = False,
  restart.total = 0,
  loss.total = 0
}
  checks LogMatching, AppliedInOrder, ReplicatedLog
  expect holds
/// Two elections and a restart.
check restarts { FreeReplies = False, loss.total = 0 } expect holds
/// Like `restarts`, with free replies.
check deep { loss.total = 0 } expect holds
