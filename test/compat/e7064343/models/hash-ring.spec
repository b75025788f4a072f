/// The placement of a shard on a consistent-hash ring. Each node has several points on the ring, its virtual nodes, and the
/// shard's replica group is the first nodes that follow the shard clockwise. Every arrangement of the points is checked,
/// which covers every hash function. sharded-store.spec models the moves that a change of group requires.
model HashRing
  cites "Karger et al., Consistent Hashing and Random Trees, STOC 1997", "§4"
  cites "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007", "§4.2", "§4.3"

param Nodes = 3
/// The number of virtual nodes of each node.
param Points = 2
param Replicas = 2
/// If False, the group starts at the shard's hash modulo the number of members.
param Consistent = True

type Node = n[1..Nodes] ordered
type Position = 1..Nodes*Points
type Arrangement = Map<Position, Node>

/// The node at each point, clockwise from the shard.
state ring: Arrangement in { r for r in Arrangement where ∀ n ∈ Node: count(p in Position where r[p] = n) = Points }
state members: Set<Node> = Node ∖ {Node[Nodes]}

define clockwise = [ring[p] for p in Position where ring[p] ∈ members]
/// Further points of the same node are skipped, so that the replicas are on different machines.
define successors = [clockwise[i] for i in 1..len(clockwise) where indexOf(clockwise, clockwise[i]) = i]

define sorted = [n for n in Node where n ∈ members]
define remainder = index(ring[1]) mod len(members)
define candidates = if Consistent then successors else sorted[remainder+1..Nodes] + sorted[1..remainder]
define group = candidates[1..Replicas]

action join(node in Node ∖ members) { insert node into members }
action leave(node in members) when len(members) > 1 { remove node from members }

invariant FullGroup: toSet(group) ⊆ members ∧ len(toSet(group)) = min(Replicas, len(members))

/// A replica moves only to a node that joins, or from a node that leaves.
step invariant Monotone:
  ∧ old(members) ⊆ members → toSet(group) ∖ toSet(old(group)) ⊆ members ∖ old(members)
  ∧ members ⊆ old(members) → toSet(old(group)) ∖ toSet(group) ⊆ old(members) ∖ members

reachable Complete: members = Node
reachable Alone: len(group) = 1

check default { } expect holds
check four { Nodes = 4, Points = 1, Replicas = 3 } expect holds
check modulo { Replicas = 1, Consistent = False } expect violates Monotone
