/// Chord's ring maintenance, in Zave's corrected version. Each member has a list of `R` successors and a predecessor.
/// Nodes join and fail, and stabilization repairs the pointers. As in her Alloy model, a query reads the other node's
/// state atomically, and failure detection is perfect. Her model stores the pending query and notification of a
/// stabilization; here each is an action that is enabled whenever the pointers call for it.
model Chord
  cites "Zave, Reasoning about Identifier Spaces: How to Make Chord Correct, 2016", "the Alloy model of August 2016"

param Nodes = 5
param R = 2
assume Nodes > R

process Node as n[0..Nodes-1] ordered {
  /// Empty unless the node is a member. The first R + 1 nodes start as an ideal ring.
  shared successors: Seq<Node, R> = [Node[(index(self) + i) mod (R + 1)] for i ∈ 1..R where index(self) ≤ R]
  shared predecessor: Node = if index(self) ≤ R then Node[(index(self) + R) mod (R + 1)] else self

  define isMember = successors ≠ []
  define next = head(successors)
  define liveSuccessors = [s for s ∈ successors where s.isMember]
  /// Whether two adjacent entries of the list that starts with this node pass over `p`.
  define skips(p: Node) = let list = [self] + successors in ∃ i ∈ 1..R: between(list[i], p, list[i + 1])

  action join(m ∈ members) when ¬isMember ∧ between(m, self, m.next) {
    successors := m.successors
    predecessor := m
  }

  /// Copies a live successor's list. A dead successor is dropped, and the list is padded with the next identifier.
  action stabilize when isMember {
    if next.isMember { follow(next) }
    else { successors := successors[2..] + [Node[(index(last(successors)) + 1) mod Nodes]] }
  }

  /// Moves to the successor's predecessor, if that node is closer and answers.
  action adopt when isMember ∧ next.isMember ∧ between(self, next.predecessor, next) {
    if next.predecessor.isMember { follow(next.predecessor) }
  }

  /// Handles the notification of a member whose successor this node is.
  action rectify(m ∈ members) when isMember ∧ m.next = self {
    if between(predecessor, m, self) ∨ ¬predecessor.isMember { predecessor := m }
  }

  /// The original operating assumption: every member keeps a live successor.
  define strandsNobody = ∀ m ∈ members ∖ {self}: ∃ s ∈ m.liveSuccessors: s ≠ self
  /// Zave's addition: R + 1 principals remain.
  define leavesEnough = len(principals ∖ {self}) > R

  action fail when isMember ∧ strandsNobody ∧ leavesEnough {
    successors := []
    predecessor := self
  }

  procedure follow(s: Node) { successors := [s] + s.successors[..R-1] }
}

/// Whether x lies strictly inside the clockwise arc from a to b.
define between(a: Node, x: Node, b: Node) = if a < b then a < x ∧ x < b else a < x ∨ x < b
define members = { m for m ∈ Node where m.isMember }
/// The members that no successor list skips.
define principals = { p for p ∈ members where ∀ m ∈ members: ¬m.skips(p) }
/// Each member with its first live successor.
define links = { (m, s) for m ∈ members, s ∈ m.liveSuccessors[..1] }
define ring = { a for (a, b) ∈ closure(links) where a = b }

/// There is exactly one ring, and every other member leads to it.
invariant OneRing: let paths = closure(links) in ∃ r ∈ members: ∀ m ∈ members: (m, r) ∈ paths
invariant OrderedRing: let cycle = ring in ∀ (a, b) ∈ links, x ∈ cycle: a ∈ cycle → ¬between(a, x, b)

reachable FullRing: ring = Node
reachable FounderReplaced: ¬n0.isMember ∧ ∀ m ∈ members: n0 ∉ m.successors

fair weak Node.stabilize
fair weak Node.adopt
fair weak Node.rectify for each m
/// If joins and failures end, all pointers become correct.
property Heals: □ ◇ taken(Node.join) ∨ ◇ □ ∀ m ∈ members: m.next.isMember ∧ m.next.predecessor = m

check default { } expect holds
check deep { Nodes = 6 } checks OneRing, OrderedRing expect holds
