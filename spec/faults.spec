/// The node fault models of Architecture Theory §2.2 (see docs/sources.md): F_crash = {n → ⊥}, and F_byzantine = {n →
/// f(n)} for an arbitrary function f. A Byzantine node may do anything, so no axiom constrains its behaviour.
theory Faults
  cites "分布式架构理论", "§2.2"

type Node
/// The contents of a node's stable storage.
type Memory

/// The nodes that are currently down (⊥). In the crash-recovery model they may restart.
state crashed: Set<Node>
/// The nodes that follow an arbitrary function f instead of the protocol.
state byzantine: Set<Node>
/// Each node's stable storage.
state memory: Map<Node, Memory>

/// The nodes that currently follow the protocol. A node is permanently correct if ◇ □ n ∈ correct.
state correct: Set<Node>

/// A node is correct exactly when it is neither crashed nor Byzantine.
axiom CorrectMeansNoFault: correct = Node ∖ (crashed ∪ byzantine)

/// The assumption behind majority quorums: fewer than half of the nodes are faulty at any time.
axiom MajorityIsCorrect: isQuorum(correct, Node)

/// A crashed node does nothing: its storage is unchanged up to and including the step that restarts it.
step axiom CrashedIsSilent: ∀ n ∈ Node: n ∈ old(crashed) → memory[n] = old(memory[n])

/// A crash does not affect stable storage.
step axiom CrashKeepsMemory: ∀ n ∈ Node: n ∈ crashed → memory[n] = old(memory[n])

/// The set of Byzantine nodes is fixed in the initial state.
step axiom ByzantineForEver: byzantine = old(byzantine)

/// Network faults, F_network = {c → ⊥}: a link that is cut delivers nothing.
theory NetworkFaults
  cites "分布式架构理论", "§2.2"

type Link

/// The links that are currently cut (⊥).
state cut: Set<Link>
/// The links over which a message has arrived.
state receivedOver: Set<Link>

/// No message arrives over a link that is cut both before and after the step.
step axiom CutIsSilent: receivedOver ∩ cut ∩ old(cut) ⊆ old(receivedOver)
