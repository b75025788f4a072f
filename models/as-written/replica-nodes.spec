/// The choice of replicas as the document sketches it: "by consistent hashing", but the hash is computed and not used. All keys go to
/// the first nodes of a hash map, and the others stay empty. A node that joins may come first in it, and is then asked for every key.
///
/// The comments name the line of the document that a statement stands for. The level is `Eventual`, the only one that stores
/// anything. Calls take turns, so each is one step. A key is known by its hash, and there is one for each node.
model ReplicaNodesAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::get_replica_nodes"

param Nodes = 3
param ReplicationFactor = 2
/// False: as it is written. True: the twin, in which a key's replicas begin at its hash. It moves no data either: nobody joins it.
param UsesHash = False
/// How many of the nodes are added later.
param Late = 0

type Key = 0..Nodes-1

state nodes: Seq<Node, Nodes> = [Node[i] for i in 1..Nodes-Late]  // get_replica_nodes, line 292: the order of the map
state written: Set<Key> = {}  // ours
state missed: Bool = False  // whether the last get has found nothing

process Node as n[1..Nodes] ordered {
  shared data: Set<Key> = {}  // add_node, line 115
}

// get_replica_nodes, line 291: nothing reads `hash`. The twin differs here, and nowhere else.
define skipped(key: Key) = if UsesHash then key else 0
// get_replica_nodes, line 295: truncate.
define replicas(key: Key) = (nodes[skipped(key)+1..Nodes] + nodes[1..skipped(key)])[1..ReplicationFactor]

action addNode(new in Node, before in 0..len(nodes)) when Late > 0 ∧ new ∉ nodes {
  nodes := nodes[1..before] + [new] + nodes[before+1..Nodes]  // add_node, line 118: anywhere in the map
}
action put(key in Key ∖ written) {
  for p in replicas(key) { insert key into p.data }  // eventual_put, lines 182 to 199
  insert key into written  // eventual_put, line 202
}
action get(key in written) { missed := key ∉ head(replicas(key)).data }  // eventual_get, lines 207 to 211, and 342

/// Keys of all hashes leave no node empty.
invariant Spread cites "Rust分布式系统深度分析 2025版", "get_replica_nodes": written = Key → ∀ p ∈ nodes: p.data ≠ {}
/// A key that has reached all its replicas is found.
invariant Found cites "Rust分布式系统深度分析 2025版", "get_replica_nodes": ¬missed

check default { } expect violates Spread
check joins { Late = 1 } expect violates Found
check twin { UsesHash = True } expect holds
