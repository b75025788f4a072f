/// Atomic commitment: what a distributed transaction promises about its outcome. Of the four letters of ACID this is the
/// first and the last; consistency and isolation speak about what transactions read and write, and not about how they end.
theory Transactions
  cites "分布式架构理论", "§5.1"
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证"

/// Whoever takes part and must end as the others do.
type Participant
type Outcome = Undecided | Committed | Aborted

/// How the transaction has ended at each participant.
state outcome: Map<Participant, Outcome>
/// The participants that have voted yes, and keep to it.
state agreed: Set<Participant>

/// All or nothing.
axiom Atomicity cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 原子性": ∀ p, q ∈ Participant:
  ¬(outcome[p] = Committed ∧ outcome[q] = Aborted)

/// Nobody is made to commit: one vote against it is enough to prevent it.
axiom Consent: (∃ p ∈ Participant: outcome[p] = Committed) → agreed = Participant

/// What has been committed, or aborted, stays so.
step axiom Durability cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 持久性": ∀ p ∈ Participant:
  old(outcome[p]) ≠ Undecided → outcome[p] = old(outcome[p])

/// Every participant learns the outcome at last.
liveness axiom Termination: ∀ p ∈ Participant: ◇ outcome[p] ≠ Undecided
