/// The I of ACID, defined as serializability over Adya's dependency graph (MIT 1999, §3.1). One transaction depends on
/// another if it must come later in every equivalent serial order. `DataIntegrity` below covers the C of ACID.
theory Isolation
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证"

type Transaction

/// The transactions that have committed.
state committed: Set<Transaction>
/// Each transaction's dependencies: it read or overwrote their writes (wr, ww), or it overwrote a version that they read (rw).
state dependsOn: Map<Transaction, Set<Transaction>>

/// The dependency graph of committed transactions is acyclic: every nonempty group has a member that depends on no other member.
axiom Isolation cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 隔离性": ∀ group ∈ subsets(committed):
  group ≠ {} → ∃ t ∈ group: dependsOn[t] ∩ (group ∖ {t}) = {}

/// A committed transaction stays committed.
step axiom CommittedForEver: old(committed) ⊆ committed

/// The C of ACID: the data satisfy their integrity constraints. This depends on the transactions as well as on the store.
theory DataIntegrity
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 一致性"

/// Whether the committed data satisfy all constraints.
state valid: Bool

axiom Consistency: valid
