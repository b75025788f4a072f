use "../kafka-replication.spec"

/// Kafka's replication (`kafka-replication.spec`) with KIP-101 but before KIP-279. After two quick elections, the leader
/// may have no record of the follower's last epoch, and answers with the end of an earlier one. The follower keeps its
/// own records below that offset, so the logs diverge.
model KafkaFastFailover from KafkaReplication
  cites "apache/kafka, pull request 4882", "KIP-279, KAFKA-6361"

process Broker {
  /// The bug: the follower truncates to the leader's offset, whichever epoch ends there.
  replace procedure truncate(found: Epoch, end: Offset) {
    log := log[1..end]
    truncating := False
  }
}

check default { } expect violates NoDivergence
