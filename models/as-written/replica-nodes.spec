/// Replica placement as written in Rust Analysis, "Consistency protocols" (see docs/sources.md). It claims consistent hashing but
/// ignores the hash: all keys go to the first nodes of a hash map. A node that joins may come first and then gets every read.
///
/// Line numbers refer to that article. The consistency level is `Eventual`, the only one that stores anything. Calls do
/// not overlap, so each is one step. A key is identified by its hash, and there are as many keys as nodes.
model ReplicaNodesAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::get_replica_nodes"

param Nodes = 3
param ReplicationFactor = 2
/// False: the code as written. True: the fixed version, which places a key by its hash. It does not rebalance, so no node may join.
param UsesHash = False
/// The number of nodes that join later.
param Late = 0

type Key = 0..Nodes-1

state nodes: Seq<Node, Nodes> = [Node[i] for i in 1..Nodes-Late]  // get_replica_nodes, line 292: the map's iteration order
state written: Set<Key> = {}  // model only
state missed: Bool = False  // whether the last get found nothing

process Node as n[1..Nodes] ordered {
  shared data: Set<Key> = {}  // add_node, line 115
}

// get_replica_nodes, line 291: `hash` is never read. Fix: start at the key's hash.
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

/// Once a key with every hash has been written, no node is empty.
invariant Spread cites "Rust分布式系统深度分析 2025版", "get_replica_nodes": written = Key → ∀ p ∈ nodes: p.data ≠ {}
/// A get finds any key that has reached all of its replicas.
invariant Found cites "Rust分布式系统深度分析 2025版", "get_replica_nodes": ¬missed

check default { } expect violates Spread
check joins { Late = 1 } expect violates Found
check twin { UsesHash = True } expect holds
