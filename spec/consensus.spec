/// Consensus: the processes decide on a single value. Day 49, Definition 49.2 (see docs/sources.md) names only the roles
/// and the result. The axioms are the four standard properties, which that article groups under safety and liveness.
theory Consensus
  cites "Day 49: 高级分布式系统语义分析", "定义 49.2"
  cites "Day 49: 高级分布式系统语义分析", "共识算法安全特性"
  cites "Rust分布式系统深度分析 2025版", "一致性协议"

/// The processes that decide, such as Paxos learners or Raft servers.
type Process
type Value

/// The values that have been proposed.
state proposed: Set<Value>
/// Each process's decision, if any. Map this to durable or ghost state, because a crash must not undo a decision.
state decided: Map<Process, Option<Value>>
/// The processes that the guarantees cover. Map this to all processes to include those that fail later (uniform consensus).
state correct: Set<Process>

/// No two correct processes decide differently.
axiom Agreement: ∀ p, q ∈ correct: decided[p] ≠ None ∧ decided[q] ≠ None → decided[p] = decided[q]

/// Only a proposed value is decided.
axiom Validity: ∀ p ∈ correct: match decided[p] { Some(value): value ∈ proposed, None: True }

/// A decision never changes.
step axiom Integrity: ∀ p ∈ Process: old(decided[p]) ≠ None → decided[p] = old(decided[p])

/// Every process that is correct from some point on eventually decides.
axiom Termination: ∀ p ∈ Process: ◇ □ p ∈ correct → ◇ decided[p] ≠ None
