/// T_sync = (T_send, T_receive, T_compute): in the synchronous model a message is sent, under way and received, and a step
/// computed, within bounds that everybody knows. Dwork, Lynch & Stockmeyer (JACM 1988) call them Δ and Φ.
theory Synchrony
  cites "分布式架构理论", "§2.1"

type Link
type Node

/// The links on which something has been under way for longer than T_send + T_receive allows.
state overdue: Set<Link>
/// The nodes that have had something to do for longer than T_compute allows.
state behind: Set<Node>

/// Nothing is under way for longer than that.
axiom ArrivesInTime: overdue = {}

/// Nobody thinks for longer than that.
axiom StepsInTime: behind = {}

/// T_async = (T_send, T_receive, T_compute, Δ): in the asynchronous model there is a Δ by which every time may be missed, and
/// nobody knows how large it is. What is left is that nothing takes for ever.
theory Asynchrony
  cites "分布式架构理论", "§2.1"

type Link

/// The links on which something is under way.
state busy: Set<Link>
/// The links that are cut, or lose what is on them: of these nothing is promised.
state unreliable: Set<Link>

/// Whatever is under way over a link that works for good arrives at last.
axiom ArrivesAtLast: ∀ l ∈ Link: □ l ∉ unreliable → (l ∈ busy ⇝ l ∉ busy)
