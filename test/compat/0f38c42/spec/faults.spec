/// What may go wrong with a node, and how a model shows that it means no more by it: F_crash = {n → ⊥} and
/// F_byzantine = {n → f(n), f any function}. A byzantine node may do anything, so nothing is said about what it does.
theory Faults
  cites "分布式架构理论", "§2.2"

type Node
/// What a node keeps on stable storage.
type Memory

/// The nodes that are at ⊥ now. In the crash-recovery model they may come back.
state crashed: Set<Node>
/// The nodes that follow some f instead of the protocol.
state byzantine: Set<Node>
/// What each node has stored.
state memory: Map<Node, Memory>

/// The nodes that do what the protocol says now. A node is correct for good when ◇ □ n ∈ correct.
state correct: Set<Node>

/// A fault is one of the two: a node without one is correct, and no other is.
axiom CorrectMeansNoFault: correct = Node ∖ (crashed ∪ byzantine)

/// The assumption under which a majority can decide: fewer than half of the nodes are at fault at the same time.
axiom MajorityIsCorrect: isQuorum(correct, Node)

/// ⊥ does nothing: what a node has stored stays as it is from the crash to the end of the step that brings it back.
step axiom CrashedIsSilent: ∀ n ∈ Node: n ∈ old(crashed) → memory[n] = old(memory[n])

/// A crash takes nothing off stable storage.
step axiom CrashKeepsMemory: ∀ n ∈ Node: n ∈ crashed → memory[n] = old(memory[n])

/// Whether a node is byzantine is settled at the start: f is a property of the node, and not of a moment.
step axiom ByzantineForEver: byzantine = old(byzantine)

/// F_network = {c → ⊥}: a link that is cut carries nothing.
theory NetworkFaults
  cites "分布式架构理论", "§2.2"

type Link

/// The links that are at ⊥ now.
state cut: Set<Link>
/// The links over which a message has arrived.
state receivedOver: Set<Link>

/// Nothing arrives over a link that is cut before and after the step.
step axiom CutIsSilent: receivedOver ∩ cut ∩ old(cut) ⊆ old(receivedOver)
