/// Consistency, availability and partition tolerance, as Gilbert & Lynch (SIGACT News 2002) make them precise.
///
/// No model satisfies it: a read on one side of a partition can't know of a write on the other, so it is wrong or it waits.
/// That is the theorem ¬(C ∧ A ∧ P); `models/cap.spec` tries all policies of a register on two replicas.
theory CAP
  cites "Day 49: 高级分布式系统语义分析", "公理 49.1"
  cites "分布式系统深度分析", "CAP定理"

/// Each may read and write the register.
type Client

/// Whether all answers so far are those of one register: `linearizable(ops)`.
state consistent: Bool
/// The clients whose request has not been answered yet.
state waiting: Set<Client>
/// Whether the network is split, with clients on both sides.
state split: Bool

axiom Consistency: consistent

axiom Availability: ∀ c ∈ Client: c ∈ waiting ⇝ c ∉ waiting

/// The two are not bought by assuming that the network stays whole, or heals.
possible PartitionTolerance: ◇ □ split
