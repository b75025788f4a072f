/// The load balancer as written in Rust Analysis, "Fault tolerance" (see docs/sources.md). Three of its four strategies
/// always return the first node, so the others get no requests. All four ignore the result of the health check.
/// `LeastConnections` does balance the load.
///
/// Line numbers refer to that article. Its health check is a stub that always succeeds; here it may return anything.
/// The article gives nodes no weights and requests no keys, so the n-th node has the weight n, and a key is a position on
/// a ring of the nodes. A selected node gains a connection, and no connection ends.
model NodeSelectionAsWritten
  cites "Rust分布式系统深度分析 2025版", "LoadBalancer::select_node"

type Strategy = RoundRobin | LeastConnections | WeightedRoundRobin | ConsistentHashing

param Nodes = 3
param Requests = 7
param strategy: Strategy = RoundRobin
/// False: the code as written. True: the fixed version, in which each strategy chooses among the healthy nodes.
param Balances = False

type Node = 1..Nodes

process Balancer as balancer {
  durable healthy: Set<Node> = Node  // line 880, after a first health check
  durable connections: Map<Node, 0..Requests> = { n: 0 for n in Node }  // line 920
  durable selected: Option<{ key: Node, node: Node }> = None  // model only
  ghost wasUnhealthy: Bool = False

  define requests = sum(connections[n] for n in Node)
  define weight(n: Node) = if strategy = WeightedRoundRobin then n else 1
  define leastOf(nodes: Set<Node>) = min({ n for n in nodes where ∀ m ∈ nodes: connections[n] ≤ connections[m] })
  /// select_node, lines 905 to 931
  define asWritten = if strategy = LeastConnections then leastOf(Node) else 1

  /// The first healthy node at or after a position on the ring.
  define successor(position: Int) =
    if ∃ n ∈ healthy: n ≥ position then min({ n for n in healthy where n ≥ position }) else min(healthy)
  /// How far a node would be behind its share after the next request.
  define credit(n: Node) = weight(n) * (requests + 1) - connections[n] * sum(weight(m) for m in Node)
  define fixed(key: Node) = match strategy {
    RoundRobin: successor(if selected = None then 1 else selected.value.node + 1),
    LeastConnections: leastOf(healthy),
    WeightedRoundRobin: min({ n for n in healthy where ∀ m ∈ healthy: credit(n) ≥ credit(m) }),
    ConsistentHashing: successor(key)
  }

  action selectNode(key in Node) when requests < Requests ∧ healthy ≠ {} {
    // select_node, line 904. Fix: implement the strategies, and skip unhealthy nodes.
    let node = if Balances then fixed(key) else asWritten
    connections[node] += 1  // model only
    selected := Some({ key: key, node: node })  // model only
  }
  action healthCheck(n in Node, isHealthy in Bool) {
    if isHealthy { insert n into healthy } else { remove n from healthy; wasUnhealthy := True }  // lines 935 to 939
  }
}

define isAhead(n: Node) =
  (balancer.connections[n] - 1) * sum(balancer.weight(m) for m in Node) ≥ balancer.weight(n) * balancer.requests
/// While all nodes are healthy, none is a whole request ahead of its share.
invariant SharesFollowWeights cites "Rust分布式系统深度分析 2025版", "负载均衡":
  strategy = ConsistentHashing ∨ balancer.wasUnhealthy ∨ ∀ n ∈ Node: ¬isAhead(n)
step invariant OnlyHealthy cites "Rust分布式系统深度分析 2025版", "健康检查": ∀ n ∈ Node ∖ balancer.healthy:
  balancer.connections[n] = old(balancer.connections)[n]
define isAtHome(last: { key: Node, node: Node }) = last.node = last.key ∨ last.key ∉ balancer.healthy
/// A key stays with its own node unless that node is unhealthy, whatever happens to the others.
step invariant KeysStay cites "Rust分布式系统深度分析 2025版", "一致性哈希选择":
  strategy ≠ ConsistentHashing ∨ balancer.requests = old(balancer.requests) ∨ isAtHome(balancer.selected.value)
terminal when True

check default { } expect violates SharesFollowWeights
check weighted { strategy = WeightedRoundRobin } expect violates SharesFollowWeights
check hashing { strategy = ConsistentHashing } expect violates KeysStay
check leastConnections { strategy = LeastConnections } checks SharesFollowWeights expect holds
check ignoresHealth for strategy in Strategy { } expect violates OnlyHealthy
check twin { Balances = True } expect holds
check allFixed for strategy in Strategy { Balances = True } expect holds
