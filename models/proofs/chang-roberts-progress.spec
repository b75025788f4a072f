use "chang-roberts.spec"

/// A proof that the Chang–Roberts election has a winner if it has a candidate, on a ring of any size. It builds on the
/// lemmas of the safety proof.
///
/// No node forwards its own identifier, so each travels at most once round the ring, which eventually falls silent. No
/// other node discards the identifier of the smallest initiator, so by then it has returned, and its owner has won.
model ChangRobertsProgress from ChangRobertsProof
  cites "Chang & Roberts, CACM 22(5), 1979"

/// Once it is sent, the smallest identifier is in transit until its owner wins.
lemma SmallestTravels using PassedHaveLost, OnlyInitiatorsRun, SmallestStays:
  ∀ n ∈ Node: n.initiator ∧ index(n) = smallest → n at start ∨ n.status = Won ∨ ∃ m ∈ Node: index(n) ∈ messages[m]
/// Until some node wins, some node has something to do.
lemma BusyUntilWon using SmallestTravels, OnlyInitiatorsRun:
  (∃ n ∈ Node: n.status = Candidate) → ∃ n ∈ Node: n.status = Won ∨ n at start ∨ messages[n] ≠ {}
/// No identifier can defeat the last candidate.
lemma OneSurvives using PassedHaveLost, SmallestStays:
  (∃ n ∈ Node: n.initiator) → ∃ n ∈ Node: n.status ≠ Lost ∧ ∀ id ∈ messages[n]: index(n) ≤ id
/// A node that has started never stops receiving.
lemma KeepsReceiving: ∀ n ∈ Node: n at start ∨ n at receive

/// If an identifier returns, all other nodes have lost. So its owner has not, and does not forward it.
lemma StopsAtOwner using PassedHaveLost, SmallestStays: ∀ n ∈ Node: index(n) ∈ messages[n] → n.status ≠ Lost
/// An identifier is sent once, so it waits at no more than one node.
lemma OneCopy: ∀ n, m ∈ Node, id ∈ messages[n]: Node[id] at receive ∧ (id ∈ messages[m] → m = n)

/// An identifier waits at m, or has yet to get there. Each delivery makes this false for the receiver.
define mayReach(id: Id, m: Node) = id ∈ messages[m] ∨ ∃ n ∈ Node: id ∈ messages[n] ∧ ¬isBetween(id, index(m), index(n))
define stillToCome = { m: { id for id in Id where mayReach(id, m) } for m in Node }

proof default { }
  proves Liveness using OnlyInitiatorsRun, BusyUntilWon, OneSurvives, KeepsReceiving, StopsAtOwner, OneCopy
    decreases stillToCome

check default { } expect holds
