use "chang-roberts.spec"

/// A proof that the Chang–Roberts election has a winner if it has a candidate, on a ring of any size. It builds on the
/// lemmas of the safety proof.
///
/// The smallest initiator never loses, so it forwards nothing. Each identifier therefore travels at most as far as that
/// node, and the ring eventually falls silent. No other node discards the smallest identifier, so by then it has
/// returned to its owner, which has won.
model ChangRobertsProgress from ChangRobertsProof
  cites "Chang & Roberts, CACM 22(5), 1979"

/// Once it is sent, the smallest identifier is in transit until its owner wins.
lemma SmallestTravels using PassedHaveLost, OnlyInitiatorsRun, SmallestStays:
  ∀ n ∈ Node: n.initiator ∧ index(n) = smallest → n at start ∨ n.status = Won ∨ ∃ m ∈ Node: index(n) ∈ messages[m]
/// A node that has started never stops receiving.
lemma KeepsReceiving: ∀ n ∈ Node: n at start ∨ n at receive
/// An identifier is sent once, so it waits at no more than one node.
lemma OneCopy: ∀ n, m ∈ Node, id ∈ messages[n]: Node[id] at receive ∧ (id ∈ messages[m] → m = n)

/// The nodes that may still receive an identifier: from the one at which it waits, up to the smallest initiator.
define remainingRoute(id: Id) = {
  m
  for m in Node
  where ∃ n ∈ Node: id ∈ messages[n] ∧ ¬isBetween(smallest, index(m), index(n))
}

proof default { } proves Liveness decreases { id: remainingRoute(id) for id in Id }

check default { } expect holds
