/// The two letters of ACID that speak about what transactions read and write. Isolation as serializability, by the graph of
/// Adya (MIT 1999, §3.1): a transaction depends on another when it must come later in every serial order that explains both.
theory Isolation
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证"

type Transaction

/// The transactions that have committed.
state committed: Set<Transaction>
/// On which transactions each depends: it read or overwrote what they wrote (wr, ww), or they read what it overwrote (rw).
state dependsOn: Map<Transaction, Set<Transaction>>

/// There is a serial order: no committed transactions depend on each other in a circle, so of every group of them one comes first.
axiom Isolation cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 隔离性": ∀ group ∈ subsets(committed):
  group ≠ {} → ∃ t ∈ group: dependsOn[t] ∩ (group ∖ {t}) = {}

/// Who has committed has committed.
step axiom CommittedForEver: old(committed) ⊆ committed

/// Data obey their constraints after each transaction: C of ACID, which is a promise of the transactions as much as of the store.
theory DataIntegrity
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 一致性"

/// Whether the data that are committed obey all constraints.
state valid: Bool

axiom Consistency: valid
