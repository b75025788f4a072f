/// Atomic commitment: the guarantees about the outcome of a distributed transaction. This covers the A and D of ACID.
/// Consistency and isolation concern what transactions read and write, and are in `isolation.spec`.
theory Transactions
  cites "分布式架构理论", "§5.1"
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证"

/// A participant in the transaction. All participants must reach the same outcome.
type Participant
type Outcome = Undecided | Committed | Aborted

/// The outcome of the transaction at each participant.
state outcome: Map<Participant, Outcome>
/// The participants that have voted yes and have not withdrawn the vote.
state agreed: Set<Participant>

/// No participant commits while another aborts.
axiom Atomicity cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 原子性": ∀ p, q ∈ Participant:
  ¬(outcome[p] = Committed ∧ outcome[q] = Aborted)

/// The transaction commits only if every participant has voted yes.
axiom Consent: (∃ p ∈ Participant: outcome[p] = Committed) → agreed = Participant

/// A commit or abort is final.
step axiom Durability cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 持久性": ∀ p ∈ Participant:
  old(outcome[p]) ≠ Undecided → outcome[p] = old(outcome[p])

/// Every participant eventually learns the outcome.
axiom Termination: ∀ p ∈ Participant: ◇ outcome[p] ≠ Undecided
