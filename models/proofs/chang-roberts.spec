use "../from-tla/chang-roberts.spec"

/// A proof that the Chang–Roberts election has the right winner, on a ring of any size.
///
/// An identifier passes only nodes that have lost, so all others have lost when it returns to its owner. The smallest
/// initiator never loses, so it is that owner.
model ChangRobertsProof from MCChangRoberts
  cites "Chang & Roberts, CACM 22(5), 1979"

/// Going round the ring from a to c, b lies strictly between them. From a to a is the whole ring.
define isBetween(a: Int, b: Int, c: Int) = if a < c then a < b ∧ b < c else a < b ∨ b < c
define smallest = min({ id for id in Id where Node[id].initiator })

/// An identifier comes from an initiator, and every node that it has passed has lost.
lemma PassedHaveLost: ∀ n ∈ Node, id ∈ messages[n]:
  Node[id].initiator ∧ ∀ m ∈ Node: isBetween(id, index(m), index(n)) → m.status = Lost
lemma OnlyInitiatorsRun: ∀ n ∈ Node: n.status ≠ Lost → n.initiator
/// A node loses only to a smaller initiator.
lemma SmallestStays using PassedHaveLost: ∀ n ∈ Node: n.initiator → Node[smallest].status ≠ Lost

proof default { }
  proves Correctness using PassedHaveLost, OnlyInitiatorsRun, SmallestStays
  proves noModelError

check default { } expect holds
