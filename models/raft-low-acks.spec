use "raft-permissive.spec"

/// Permissive Raft in which a follower may acknowledge fewer entries than it has stored.
/// `examples/pysyncobj` checks a library that acknowledges one entry too few.
model LowAcksRaft from PermissiveRaft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3"
  cites "分布式系统深度分析", "Raft算法"

replace param LowAcks = True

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
