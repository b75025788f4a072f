/// Consensus: the processes decide on a value, and on one only. The document names the parties (proposers, acceptors,
/// learners) and the result; what a result must be is the usual four properties, which it lists as safety and liveness.
theory Consensus
  cites "Day 49: 高级分布式系统语义分析", "定义 49.2"
  cites "Day 49: 高级分布式系统语义分析", "共识算法安全特性"
  cites "Rust分布式系统深度分析 2025版", "一致性协议"

/// Whoever decides: the learners of Paxos, the servers of Raft.
type Process
type Value

/// What somebody has asked the processes to decide on.
state proposed: Set<Value>
/// What each process has decided, as far as it has. A model says this with durable state or a ghost: a crash must not undo it.
state decided: Map<Process, Option<Value>>
/// The processes of which something is promised. Where a model says all of them, a process that fails later is bound too.
state correct: Set<Process>

/// No two correct processes decide differently.
axiom Agreement: ∀ p, q ∈ correct: decided[p] ≠ None ∧ decided[q] ≠ None → decided[p] = decided[q]

/// Nothing is decided that nobody has proposed.
axiom Validity: ∀ p ∈ correct: match decided[p] { Some(value): value ∈ proposed, None: True }

/// A decision stands for ever: "what has been agreed on does not change".
step axiom Integrity: ∀ p ∈ Process: old(decided[p]) ≠ None → decided[p] = old(decided[p])

/// Whoever is correct from some moment on decides at last.
liveness axiom Termination: ∀ p ∈ Process: ◇ □ p ∈ correct → ◇ decided[p] ≠ None
