use "../kafka-replication.spec"

/// Kafka's replication (`kafka-replication.spec`) before KIP-101. A follower learns that a record is committed one fetch
/// after the leader does. If it truncates its log in between and is then elected, the committed record is lost.
model KafkaTruncationToWatermark from KafkaReplication
  cites "apache/kafka, pull request 2743", "KIP-101"
  cites "hachikuji/kafka-specification", "KafkaTruncateToHighWatermark.tla"

process Broker {
  /// The bug: a follower truncates to its own high watermark, without asking the leader.
  replace procedure reconcile() { log := log[1..watermark] }
}

check default { } expect violates NoLoss
