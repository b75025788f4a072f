/// Sharded, replicated storage, from Day 49, Definition 49.3 and Axiom 49.2 (see docs/sources.md): valid data on a
/// valid shard are the same on all of the shard's replicas. The original axiom ignores time. This theory exempts data
/// that are unsettled, meaning that a write is still in flight to some replica.
theory Storage
  cites "Day 49: 高级分布式系统语义分析", "定义 49.3"
  cites "Day 49: 高级分布式系统语义分析", "公理 49.2"

type Data
type Shard
type Replica
type Content

/// The shard that owns each data item.
state shardOf: Map<Data, Shard>
/// The replicas of each shard.
state replicasOf: Map<Shard, Set<Replica>>
/// The contents of each replica.
state content: Map<Replica, Map<Data, Option<Content>>>
/// The shards that are currently serving. A shard is not valid while it is being moved.
state valid: Set<Shard>
/// The data items with a write in progress.
state unsettled: Set<Data>

axiom StorageConsistency: ∀ d ∈ Data:
  d ∉ unsettled ∧ shardOf[d] ∈ valid → ∀ r, q ∈ replicasOf[shardOf[d]]: content[r][d] = content[q][d]

/// A data item is stored only on the replicas of its own shard.
axiom OnItsShardOnly: ∀ d ∈ Data, r ∈ Replica:
  d ∉ unsettled ∧ shardOf[d] ∈ valid ∧ content[r][d] ≠ None → r ∈ replicasOf[shardOf[d]]

/// Every valid shard has at least one replica.
axiom SomeReplica: ∀ s ∈ valid: replicasOf[s] ≠ {}
