/// Quorum systems (Gifford, SOSP 1979): read from R and write to W of N replicas. If R + W > N, every read overlaps every
/// write that was acknowledged before the read began. The levels One, Quorum and All mean R = 1, R = ⌊N/2⌋ + 1 and R = N.
theory Quorums
  cites "06-软件架构理论体系-分布式系统理论", "§5.2"

type Replica

/// The replicas that hold the last acknowledged write or a later one. Empty before the first acknowledgement.
state acknowledged: Set<Replica>
/// The replicas whose responses the last completed read used. Empty before the first read.
state answered: Set<Replica>
/// The read quorums and the write quorums.
state enoughToRead: Set<Set<Replica>>
state enoughToWrite: Set<Set<Replica>>

/// R + W > N.
axiom MoreThanAll: ∀ r ∈ enoughToRead, w ∈ enoughToWrite: len(r) + len(w) > len(Replica)

/// Every read quorum intersects every write quorum, which is the purpose of R + W > N.
axiom Overlap: ∀ r ∈ enoughToRead, w ∈ enoughToWrite: r ∩ w ≠ {}

/// A write is acknowledged only when a write quorum holds it.
axiom AcknowledgedByEnough: acknowledged ≠ {} → ∃ w ∈ enoughToWrite: w ⊆ acknowledged

/// A read returns only after a read quorum has responded.
axiom AnsweredByEnough: answered ≠ {} → ∃ r ∈ enoughToRead: r ⊆ answered
