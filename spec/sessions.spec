/// The four independent session guarantees of Terry et al. (PDIS 1994, §3), for a client that moves between weakly consistent
/// servers. Day 49 and Architecture Theory (see docs/sources.md) list the first two in their `ConsistencyLevel` types.
theory SessionGuarantees
  cites "Day 49: 高级分布式系统语义分析", "ConsistencyLevel"
  cites "分布式架构理论", "ConsistencyLevel"

type Server
type Operation

/// The completed reads, and the writes that some server has accepted.
state reads: Set<Operation>
state writes: Set<Operation>
/// For each operation, the earlier operations in the same session.
state earlier: Map<Operation, Set<Operation>>
/// DB(S): the writes that server S has received.
state database: Map<Server, Set<Operation>>
/// For each read, the database that it was served from.
state basis: Map<Operation, Set<Operation>>
/// RelevantWrites: for each read, the writes that determine its result.
state relevant: Map<Operation, Set<Operation>>
/// WriteOrder: for each write, the writes that all servers order before it.
state orderedBefore: Map<Operation, Set<Operation>>

/// §3.1: a read reflects the earlier writes of its session.
axiom ReadYourWrites: ∀ r ∈ reads: earlier[r] ∩ writes ⊆ basis[r]

/// §3.2: a read reflects the writes that earlier reads in its session observed.
axiom MonotonicReads: ∀ r ∈ reads: ∀ q ∈ earlier[r] ∩ reads: relevant[q] ⊆ basis[r]

/// §3.3: a server that has a write also has the writes its session had read, and orders them first.
axiom WritesFollowReads: ∀ s ∈ Server, w ∈ database[s]: ∀ r ∈ earlier[w] ∩ reads:
  relevant[r] ⊆ database[s] ∩ orderedBefore[w]

/// §3.4: a server that has a write also has the earlier writes of its session, and orders them first.
axiom MonotonicWrites: ∀ s ∈ Server, w ∈ database[s]: earlier[w] ∩ writes ⊆ database[s] ∩ orderedBefore[w]
