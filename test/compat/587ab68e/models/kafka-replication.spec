/// The replication of one Kafka partition, with truncation by leader epoch. Each record carries the epoch of the leader
/// that wrote it. Before a follower fetches from a new leader, or after it restarts, it asks where its last epoch ends
/// in the leader's log, and truncates its own log there.
///
/// There are two brokers, and both stay in the in-sync replica set, so either may be elected and a record is committed
/// once both have it. A record is identified by its offset and epoch. Brokers ignore messages from another epoch.
model KafkaReplication
  cites "apache/kafka, pull request 2743", "KIP-101"
  cites "apache/kafka, pull request 4882", "KIP-279"

param MaxEpoch = 3
param MaxLog = 2

type Epoch = 0..MaxEpoch
type Offset = 0..MaxLog

message LeaderAndIsr { leader: Broker, epoch: Epoch } from Controller to Broker
message OffsetForLeaderEpoch { epoch: Epoch, wanted: Epoch } from Broker to Broker
/// `found` is the leader's largest epoch up to the wanted one, and `end` is the offset at which it ends.
message EpochEndOffset { epoch: Epoch, found: Epoch, end: Offset } from Broker to Broker
message Fetch { epoch: Epoch, offset: Offset } from Broker to Broker
message Records { epoch: Epoch, offset: Offset, records: Seq<Epoch, MaxLog>, watermark: Offset } from Broker to Broker

network fifo capacity 2 each overflow block
fault restart { of: Broker, total: 1 }

/// The records that leaders have reported as committed.
ghost committed: Seq<Epoch, MaxLog> = []

process Controller as controller {
  durable epoch: Epoch = 0

  action elect(leader in Broker) bound epoch < MaxEpoch {
    epoch += 1
    broadcast LeaderAndIsr { leader, epoch }
  }
}

process Broker as b[1..2] {
  durable log: Seq<Epoch, MaxLog> = []
  /// The high watermark: the number of records that this broker knows to be committed.
  durable watermark: Offset = 0
  durable epoch: Epoch = 0
  durable leader: Option<Broker> = None
  volatile truncating: Bool = False

  define leads = leader = Some(self)
  define follows = leader ≠ None ∧ ¬leads
  define endOf(wanted: Epoch) = count(record in log where record ≤ wanted)

  procedure reconcile() {
    truncating := log ≠ []
    if truncating { send OffsetForLeaderEpoch { epoch, wanted: last(log) } to leader.value }
  }

  /// If the follower lacks the epoch that the leader found, the logs may differ further back, so it asks again.
  procedure truncate(found: Epoch, end: Offset) {
    log := log[1..min(end, endOf(found))]
    if log ≠ [] ∧ last(log) ≠ found { reconcile() } else { truncating := False }
  }

  on LeaderAndIsr {
    epoch := msg.epoch
    leader := Some(msg.leader)
    if follows { reconcile() }
  }

  on restart { if follows { reconcile() } }

  on OffsetForLeaderEpoch {
    let end = endOf(msg.wanted)
    if msg.epoch = epoch { reply EpochEndOffset { epoch, found: if end = 0 then 0 else log[end], end } }
  }

  on EpochEndOffset { if msg.epoch = epoch ∧ truncating { truncate(msg.found, msg.end) } }

  action produce when leads bound len(log) < MaxLog { append epoch to log }

  action fetch when follows ∧ ¬truncating { send Fetch { epoch, offset: len(log) } to leader.value }

  /// A fetch acknowledges the records before its offset. The follower learns the new watermark only from the reply.
  on Fetch {
    if msg.epoch = epoch ∧ msg.offset ≤ len(log) {
      watermark := max(watermark, msg.offset)
      committed := committed + log[len(committed)+1..watermark]
      reply Records { epoch, offset: msg.offset, records: log[msg.offset+1..len(log)], watermark }
    }
  }

  on Records {
    if msg.epoch = epoch ∧ ¬truncating ∧ msg.offset = len(log) {
      log := log + msg.records
      watermark := msg.watermark
    }
  }
}

/// The current leader has every committed record.
invariant NoLoss: ∀ b ∈ Broker: b.leads ∧ b.epoch = controller.epoch ⇒ b.log[1..len(committed)] = committed
/// The logs agree below their watermarks.
invariant NoDivergence: ∀ b ∈ Broker: b.log[1..b.watermark] = committed[1..b.watermark]
reachable CommitsInTwoEpochs: ∀ b ∈ Broker: b.watermark ≥ 2 ∧ b.log[1] ≠ b.log[2]
/// Only a former leader can have a higher watermark than its leader.
reachable FormerLeaderRejoins: ∃ b ∈ Broker: b.follows ∧ ¬b.truncating ∧ b.watermark > b.leader.value.watermark

check default { } expect holds
/// Enough elections for a follower to need a second query.
check elections { MaxEpoch = 5, restart.total = 0 } expect holds
check deep { MaxEpoch = 5 } expect holds
