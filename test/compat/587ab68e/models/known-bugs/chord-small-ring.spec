use "../chord.spec"

/// Chord (`chord.spec`) under its original operating assumption alone, which Zave showed to be insufficient. In a small
/// ring, successor lists wrap around and name their own node. After further joins and failures such an entry becomes a
/// first live successor, and the ring splits or loses its order.
model ChordSmallRing from Chord

process Node {
  /// The bug: the ring may shrink to any size, as long as every member keeps a live successor.
  replace define leavesEnough = len(members) > 1
}

check default { Nodes = 4 } expect violates OneRing
check order { Nodes = 4 } expect violates OrderedRing
