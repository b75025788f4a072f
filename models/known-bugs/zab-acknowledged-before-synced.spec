use "../zab.spec"

/// Zab (`zab.spec`) with servers that answer before what they have accepted is on disk. Step f.2.1 has a follower accept the
/// leader's epoch and history before it acknowledges the leader, and f.3.1 each proposal. ZooKeeper has done it the other way
/// round more than once (ZOOKEEPER-4646: committed transactions are lost when followers crash after they have acknowledged
/// NEWLEADER and before they have written the transactions; ZOOKEEPER-3911: the same with a quorum's data that was not synced).
model ZabAcknowledgedBeforeSynced from Zab
  cites "Apache ZooKeeper, issue tracker", "ZOOKEEPER-4646", "ZOOKEEPER-3911"
  cites "Junqueira, Reed & Serafini, DSN 2011", "§IV, f.2.1, f.3.1"

process Server {
  /// The bug: what it has accepted is in memory when it acknowledges it, and not on disk.
  replace volatile history: History = []
}

/// s1 delivers what s2 has acknowledged. s2 fails, and only knows whom it has accepted; s3 begins its epoch with nothing.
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

check default { InFlight = 2, restart.total = 1, loss.total = 0 } expect violates Agreement
