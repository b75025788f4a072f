/// Chord's ring maintenance, with two successors for each node and an anchor, `n1`, that never fails. The source tests
/// with auxiliary actions that every node reaches the anchor. `Connected` states the step of that induction directly.
model ChordRing
  cites "aman-goel/ivybench", "i4/ivy/chord_ring_maintenance.ivy"

param Size = 3
assume Size ≥ 2

/// The ring starts with the anchor and this node.
state founder: Node in Node ∖ {n1}

/// Whether `b` lies strictly inside the clockwise arc from `a` to `c`.
define between(a: Node, b: Node, c: Node) = (a < b ∧ b < c) ∨ (b < c ∧ c < a) ∨ (c < a ∧ a < b)
define partner(p: Node): Option<Node> = if p = n1 then Some(founder) else if p = founder then Some(n1) else None
define isLive(link: Option<Node>) = link ≠ None ∧ link.value.live

process Node as n[1..Size] ordered {
  shared live: Bool = self = n1 ∨ self = founder
  shared first: Option<Node> = partner(self)
  shared second: Option<Node> = None
  shared predecessor: Option<Node> = partner(self)

  action join(peer in Node) when ¬live ∧ peer.live ∧ ¬between(self, n1, peer) {
    live := True
    first := Some(peer)
    second := None
    predecessor := None
  }
  action stabilize when live ∧ isLive(first) {
    let closer = first.value.predecessor
    require closer ≠ None ∧ between(self, closer.value, first.value)
    second := first
    first := closer
  }
  action notify when live ∧ isLive(first) {
    let next = first.value
    require next.predecessor = None ∨ between(next.predecessor.value, self, next)
    next.predecessor := Some(self)
  }
  action copySecond when live ∧ isLive(first) ∧ first.value.first ≠ None { second := first.value.first }
  action skipFailed when live ∧ first ≠ None ∧ ¬isLive(first) ∧ second ≠ None {
    first := second
    second := None
  }
  /// A node fails only if the others keep a live successor.
  action fail when live ∧ self ≠ n1 {
    require ∀ p ∈ Node: p.first = Some(self) → isLive(p.second)
    require ∀ p ∈ Node: p.second = Some(self) ∧ p.first ≠ None → p.first ≠ Some(self) ∧ isLive(p.first)
    live := False
    first := None
    second := None
    predecessor := None
  }
}

/// Each live node has a live successor, and the best one does not pass the anchor.
invariant Connected: ∀ p ∈ Node:
  p.live → let best = if isLive(p.first) then p.first else p.second in isLive(best) ∧ ¬between(p, n1, best.value)

check default { } checks Connected expect holds
