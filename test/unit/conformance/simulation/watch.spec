/// Nodes that detect the failure of a peer.
model Watch

param Nodes = 2

process Node as n[1..Nodes] {
  volatile alone: Bool = False
  action notice(peer in Node) when ¬up(peer) ∨ partitioned(self, peer) { alone := True }
}

fault crash { total: 1 }
fault partition { total: 0 }
terminal when True
