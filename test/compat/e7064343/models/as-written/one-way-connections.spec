/// Connections and routing as written in Architecture Theory §4.1 and its Go version (see docs/sources.md). A node that
/// joins gets a connection to each older node, but none from them. Routing looks up the connection by sender and
/// receiver, so an older node can never send to a newer one, not even a reply.
///
/// Line numbers refer to that article. The Rust version deadlocks before it gets this far (add-node.spec), so the
/// statements cite the Go version, whose methods hold one lock and are single steps.
model OneWayConnections
  cites "分布式架构理论", "DistributedSystem::establish_connections, route_message"

/// False: the code as written. True: the fixed version, which adds both directions.
param BothWays = False

type Node = symmetric n[1..3]

state nodes: Set<Node> = {}
state connections: Set<(Node, Node)> = {}
/// The result of the last call of SendMessage.
state result: Sent | NotFound = Sent

action addNode(node in Node ∖ nodes) {
  insert node into nodes  // AddNode, line 802
  // establishConnections, lines 938 and 939
  for other in nodes where other ≠ node {
    insert (node, other) into connections  // establishConnections, lines 941 and 949
    // Fix: add the opposite direction too.
    if BothWays { insert (other, node) into connections }
  }
}

action removeNode(node in nodes) {
  remove node from nodes  // RemoveNode, line 823
  connections := { c for c in connections where c.0 ≠ node ∧ c.1 ≠ node }  // removeConnections, lines 958 to 960
}

// SendMessage, lines 845 and 849: both nodes must exist.
action sendMessage(source in nodes, target in nodes ∖ {source}) {
  result := if (source, target) ∈ connections then Sent else NotFound  // routeMessage, lines 969 and 985
}

/// No link has failed, so any member can send to any other.
invariant Reachable: result = Sent
reachable Complete: nodes = Node

check default { } expect violates Reachable
check twin { BothWays = True } expect holds
