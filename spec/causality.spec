/// Causal consistency: a node that has seen an event has also seen its causes. The order is Lamport's happened-before (CACM
/// 1978), applied as in Ahamad et al. (1995). Systems Analysis, "Causal consistency" (see docs/sources.md) states the converse,
/// that a node with the cause has the effect. No system can satisfy that, because the effect may not have happened yet.
theory CausalConsistency
  cites "分布式系统深度分析", "因果一致性"
  cites "分布式架构理论", "§3.2"
  cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵"

type Node
type Event

/// The events that each node has seen, including its own.
state seen: Map<Node, Set<Event>>
/// The causes of each event: everything its node had seen beforehand. Unspecified for events that have not happened.
state causes: Map<Event, Set<Event>>

axiom CausalOrder: ∀ n ∈ Node, e ∈ seen[n]: causes[e] ⊆ seen[n]

/// Causality is irreflexive and transitive.
axiom CausesAreAnOrder: ∀ e ∈ Event: e ∉ causes[e] ∧ ∀ c ∈ causes[e]: causes[c] ⊆ causes[e]

/// A node never forgets an event.
step axiom SeenForEver: ∀ n ∈ Node: old(seen[n]) ⊆ seen[n]
