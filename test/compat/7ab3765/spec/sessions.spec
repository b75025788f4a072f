/// The four session guarantees of Terry et al. (PDIS 1994, §3): what a client that moves between weakly consistent servers may
/// still count on. The documents list the first two among their levels of consistency. Each can be had without the others.
theory SessionGuarantees
  cites "Day 49: 高级分布式系统语义分析", "ConsistencyLevel"
  cites "分布式架构理论", "ConsistencyLevel"

type Server
type Operation

/// The reads that have been answered, and the writes that some server has accepted.
state reads: Set<Operation>
state writes: Set<Operation>
/// The operations that come before each one in its session.
state earlier: Map<Operation, Set<Operation>>
/// DB(S): the writes that a server has.
state database: Map<Server, Set<Operation>>
/// Of a read: the database from which it was answered.
state basis: Map<Operation, Set<Operation>>
/// Of a read, RelevantWrites: those that determine its result.
state relevant: Map<Operation, Set<Operation>>
/// Of a write, WriteOrder: those that all servers order before it.
state orderedBefore: Map<Operation, Set<Operation>>

/// §3.1: a read reflects what its session has written.
axiom ReadYourWrites: ∀ r ∈ reads: earlier[r] ∩ writes ⊆ basis[r]

/// §3.2: a read reflects what its session has read.
axiom MonotonicReads: ∀ r ∈ reads: ∀ q ∈ earlier[r] ∩ reads: relevant[q] ⊆ basis[r]

/// §3.3: wherever a write is, what its session had read is there too, and ordered before it.
axiom WritesFollowReads: ∀ s ∈ Server, w ∈ database[s]: ∀ r ∈ earlier[w] ∩ reads:
  relevant[r] ⊆ database[s] ∩ orderedBefore[w]

/// §3.4: so is what its session had written.
axiom MonotonicWrites: ∀ s ∈ Server, w ∈ database[s]: earlier[w] ∩ writes ⊆ database[s] ∩ orderedBefore[w]
