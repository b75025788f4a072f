/// Consistency, availability and partition tolerance, as formalized by Gilbert & Lynch (SIGACT News 2002).
///
/// No model satisfies it: a read on one side of a partition cannot see a write on the other, so it must return a stale value
/// or block. This is the CAP theorem, ¬(C ∧ A ∧ P); `models/cap.spec` checks every policy for a register with two replicas.
theory CAP
  cites "Day 49: 高级分布式系统语义分析", "公理 49.1"
  cites "分布式系统深度分析", "CAP定理"

/// A client that reads and writes the register.
type Client

/// Whether the history so far is linearizable with respect to a single register: `linearizable(ops)`.
state consistent: Bool
/// The clients with an outstanding request.
state waiting: Set<Client>
/// Whether the network is partitioned with clients on both sides.
state split: Bool

axiom Consistency: consistent

axiom Availability: ∀ c ∈ Client: c ∈ waiting ⇝ c ∉ waiting

/// The model must allow a permanent partition, so the other two axioms cannot rely on the network staying connected or healing.
possible PartitionTolerance: ◇ □ split
