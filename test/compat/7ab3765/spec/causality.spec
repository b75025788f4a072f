/// Causal order implies order at every node: who has seen an event has seen what led to it. The first document writes the
/// implication the other way round (a node that has the cause has the effect), which no system could keep: an effect that has
/// not happened yet would have to be known. What is meant is Lamport's order (CACM 1978), kept as Ahamad et al. (1995) ask.
theory CausalConsistency
  cites "分布式系统深度分析", "因果一致性"
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"

type Node
type Event

/// The events that each node has seen, its own ones too.
state seen: Map<Node, Set<Event>>
/// What led to each event that has happened: everything that its node had seen before. Of others it says nothing.
state causes: Map<Event, Set<Event>>

axiom CausalOrder: ∀ n ∈ Node, e ∈ seen[n]: causes[e] ⊆ seen[n]

/// An event's causes have their own causes among them, and an event does not cause itself.
axiom CausesAreAnOrder: ∀ e ∈ Event: e ∉ causes[e] ∧ ∀ c ∈ causes[e]: causes[c] ⊆ causes[e]

/// Nobody forgets.
step axiom SeenForEver: ∀ n ∈ Node: old(seen[n]) ⊆ seen[n]
