/// Storage as a function of data, shards and replicas: what is valid, on a shard that is, is the same on each of its replicas.
/// The document's axiom has no time in it. Here a write that is still on its way to some replica makes its data unsettled,
/// and of these nothing is said.
theory Storage
  cites "Day 49: 高级分布式系统语义分析", "定义 49.3"
  cites "Day 49: 高级分布式系统语义分析", "公理 49.2"

type Data
type Shard
type Replica
type Content

/// The shard on which data belong.
state shardOf: Map<Data, Shard>
/// The replicas of a shard.
state replicasOf: Map<Shard, Set<Replica>>
/// What a replica holds.
state content: Map<Replica, Map<Data, Option<Content>>>
/// The shards that serve now; a shard that is being moved is not valid.
state valid: Set<Shard>
/// The data that are being written.
state unsettled: Set<Data>

axiom StorageConsistency: ∀ d ∈ Data:
  d ∉ unsettled ∧ shardOf[d] ∈ valid → ∀ r, q ∈ replicasOf[shardOf[d]]: content[r][d] = content[q][d]

/// Data are kept where they belong: nothing is left behind on a replica of another shard.
axiom OnItsShardOnly: ∀ d ∈ Data, r ∈ Replica:
  d ∉ unsettled ∧ shardOf[d] ∈ valid ∧ content[r][d] ≠ None → r ∈ replicasOf[shardOf[d]]

/// A shard without replicas stores nothing.
axiom SomeReplica: ∀ s ∈ valid: replicasOf[s] ≠ {}
