/// The failure detector properties of Chandra & Toueg (JACM 1996). Completeness requires crashes to be detected, and
/// accuracy limits false suspicions. A heartbeat detector has both only if messages arrive within its timeout.
theory FailureDetection
  cites "06-软件架构理论体系-分布式系统理论", "§3.1"
  cites "Rust分布式系统深度分析 2025版", "容错机制"

type Process

/// The processes that have crashed and not recovered.
state crashed: Set<Process>
/// The processes that each process currently suspects.
state suspects: Map<Process, Set<Process>>

/// Strong accuracy: no process is suspected before it crashes. The suspicions of crashed processes are ignored.
axiom StrongAccuracy: ∀ p ∈ Process ∖ crashed: suspects[p] ⊆ crashed

/// Strong completeness: a process that crashes permanently is eventually suspected permanently by every correct process.
axiom StrongCompleteness: ∀ p, q ∈ Process: ◇ □ q ∈ crashed ∧ ◇ □ p ∉ crashed → ◇ □ q ∈ suspects[p]

/// Eventual strong accuracy: eventually no correct process is suspected by any correct process.
axiom EventualAccuracy: ∀ p, q ∈ Process: ◇ □ q ∉ crashed ∧ ◇ □ p ∉ crashed → ◇ □ q ∉ suspects[p]

/// Eventual weak accuracy, which suffices for consensus: eventually some correct process is never suspected by a correct process.
axiom EventualWeakAccuracy:
  (∃ q ∈ Process: ◇ □ q ∉ crashed) → ∃ q ∈ Process: ◇ □ (q ∉ crashed ∧ ∀ p ∈ Process ∖ crashed: q ∉ suspects[p])
