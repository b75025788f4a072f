/// Reliable broadcast by echoes, with two classes of faults. `Liars` covers symmetric and arbitrary faults.
/// `Silent` covers its crashes and omissions, which need no action, because a message may never be delivered.
model HybridBroadcast
  cites "aman-goel/ivybench", "mypyv/ivy/hybrid_reliable_broadcast.ivy"

param Nodes = 4
param Liars = 1
param Silent = 0
assume Liars ≥ 0 ∧ Silent ≥ 0 ∧ Nodes > 3 * Liars + 2 * Silent

message Echo from Node to Node
network set
fault byzantine { atOnce: Liars }

process Node as n[1..Nodes] {
  /// Whether the broadcaster's message has reached this node.
  durable informed: Bool in Bool
  durable echoes: Set<Node> = {}
  durable accepted: Bool = False
  action announce when informed { send Echo to Node }
  on Echo from peer {
    insert peer into echoes
    if len(echoes) > Liars { send Echo to Node }
    if len(echoes) ≥ Nodes - Liars - Silent { accepted := True }
  }
}

invariant Unforgeable: (∃ p ∈ correct(Node): p.accepted) → ∃ p ∈ correct(Node): p.informed

check default { } checks Unforgeable expect holds
