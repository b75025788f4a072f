/// Reading from R and writing to W of N replicas, after Gifford (SOSP 1979): with R + W > N each read meets each write that was
/// acknowledged before it began. One, Quorum and All are R = 1, R = ⌊N/2⌋ + 1, R = N.
theory Quorums
  cites "06-软件架构理论体系-分布式系统理论", "§5.2"

type Replica

/// The replicas that hold the last write that was acknowledged, or a later one; none before the first.
state acknowledged: Set<Replica>
/// The replicas whose answers the last completed read went by; none before the first.
state answered: Set<Replica>
/// The sets of replicas that are enough for a read, and for a write.
state enoughToRead: Set<Set<Replica>>
state enoughToWrite: Set<Set<Replica>>

/// R + W > N.
axiom MoreThanAll: ∀ r ∈ enoughToRead, w ∈ enoughToWrite: len(r) + len(w) > len(Replica)

/// What it is for.
axiom Overlap: ∀ r ∈ enoughToRead, w ∈ enoughToWrite: r ∩ w ≠ {}

/// An acknowledgement means that a write quorum holds the write.
axiom AcknowledgedByEnough: acknowledged ≠ {} → ∃ w ∈ enoughToWrite: w ⊆ acknowledged

/// An answer means that a read quorum was asked.
axiom AnsweredByEnough: answered ≠ {} → ∃ r ∈ enoughToRead: r ⊆ answered
