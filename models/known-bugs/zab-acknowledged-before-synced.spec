use "../zab.spec"

/// Zab (`zab.spec`) with servers that acknowledge before writing to disk. A follower must persist the leader's epoch and
/// history before acknowledging the leader (step f.2.1), and each proposal before acknowledging it (f.3.1). ZooKeeper has
/// had this bug more than once. In ZOOKEEPER-4646, committed transactions are lost when followers crash after acknowledging
/// NEWLEADER but before writing the transactions. ZOOKEEPER-3911 is a similar loss of data that a quorum had not synced.
model ZabAcknowledgedBeforeSynced from Zab
  cites "Apache ZooKeeper, issue tracker", "ZOOKEEPER-4646", "ZOOKEEPER-3911"
  cites "Junqueira, Reed & Serafini, DSN 2011", "§IV, f.2.1, f.3.1"

process Server {
  /// The bug: the accepted history is only in memory when the server acknowledges it.
  replace volatile history: History = []
}

/// s1 delivers a transaction that s2 acknowledged. s2 restarts with its epoch but no history, so s3 starts an epoch without it.
run losesWhatItHasAcknowledged {
  s1.lead; s2.follow(s1)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader; deliver AckLeader
  s1.propose(v1)
  deliver Commit; deliver Propose; deliver Ack
  expect s1.delivered = 1
  restart s2
  expect s2.currentEpoch = 1 ∧ len(s2.history) = 0

  s3.lead; s2.follow(s3)
  deliver CEpoch; deliver NewEpoch; deliver AckEpoch; deliver NewLeader from s3 to s2; deliver AckLeader
  s3.propose(v1)
  deliver Commit from s3 to s2; deliver Propose from s3 to s2; deliver Ack
  expect s3.delivered = 1 ∧ s3.deliveries[1] ≠ s1.deliveries[1]
}

/// These channels are too small to decide `StableLeaderDelivers`.
check default { InFlight = 2, restart.total = 1, loss.total = 0 } checks Agreement expect violates Agreement
