/// Who may be suspected of having failed: Chandra & Toueg (JACM 1996). Completeness makes a detector useful, accuracy makes it
/// honest; a heartbeat with a timeout has both only as far as messages keep to the timeout.
theory FailureDetection
  cites "06-软件架构理论体系-分布式系统理论", "§3.1"
  cites "Rust分布式系统深度分析 2025版", "容错机制"

type Process

/// The processes that have failed and have not come back.
state crashed: Set<Process>
/// Whom each process suspects now.
state suspects: Map<Process, Set<Process>>

/// Strong accuracy: nobody is suspected before it fails. Who has failed may suspect whom it likes.
axiom StrongAccuracy: ∀ p ∈ Process ∖ crashed: suspects[p] ⊆ crashed

/// Strong completeness: whoever fails for good is at last suspected for good by everyone who does not.
liveness axiom StrongCompleteness: ∀ p, q ∈ Process: ◇ □ q ∈ crashed ∧ ◇ □ p ∉ crashed → ◇ □ q ∈ suspects[p]

/// Eventual strong accuracy: at last nobody who works is suspected by anyone who does.
liveness axiom EventualAccuracy: ∀ p, q ∈ Process: ◇ □ q ∉ crashed ∧ ◇ □ p ∉ crashed → ◇ □ q ∉ suspects[p]

/// Eventual weak accuracy, which is enough for consensus: at last somebody who works is suspected by nobody who does.
liveness axiom EventualWeakAccuracy:
  (∃ q ∈ Process: ◇ □ q ∉ crashed) → ∃ q ∈ Process: ◇ □ (q ∉ crashed ∧ ∀ p ∈ Process ∖ crashed: q ∉ suspects[p])
