/// The health monitor as written in Architecture Theory §4.1 (see docs/sources.md). It declares four kinds of issue, and can
/// report none of them on its own. `check_health` looks for failed nodes and broken connections, but no function ever changes
/// the status of either. The other two kinds, high latency and low availability, are never constructed. `collect_metrics`
/// divides by the number of nodes, so an empty system has an availability of NaN, which no threshold would catch.
///
/// Line numbers refer to that article. Its Go version (§4.2) guards the division at line 1118, and has the other flaws. Each
/// call is one step, and `add_node` is assumed to return (see add-node.spec). The model has one connection, between its two nodes.
model HealthIssues
  cites "分布式架构理论", "DistributedSystemMonitor::collect_metrics, check_health"

/// False: the code as written. True: the fixed version, which probes the nodes and reports all four kinds of issue.
param Probes = False

type Node = symmetric n[1..2]
type Status = Active | Inactive | Failed | Recovering  // lines 109 to 114
type Issue = NodeFailed(node: Node) | ConnectionFailed | HighLatency | LowAvailability  // lines 618 to 623
type Availability = Percent(value: 0..100) | NaN

/// What is true of the system, whether or not the monitor knows it.
state crashed: Set<Node> = {}
state link: Fast | Slow | Broken = Fast

/// What the system has recorded: `nodes` and `connections`.
state nodes: Map<Node, Option<Status>> = { n: None for n in Node }
state connection: Option<{ connected: Bool, slow: Bool }> = None

state availability: Availability = Percent(100)  // new, line 567
/// The result of `check_health`, until something changes.
state report: Option<Set<Issue>> = None

define members = { n for n in Node where nodes[n] ≠ None }

/// The caller chooses a new node's status, and nothing validates it.
action addNode(node in Node, status in Status) when node ∉ members {
  nodes[node] := Some(status)  // add_node, line 271
  if members = Node { connection := Some({ connected: True, slow: False }) }  // establish_connections, lines 416 and 417
  report := None
}

action removeNode(node in members) {
  nodes[node] := None  // remove_node, line 285
  connection := None  // remove_node, line 291
  report := None
}

action crash(node in members) { insert node into crashed; report := None }
action degrade(next in {Slow, Broken}) when connection ≠ None { link := next; report := None }

procedure collectMetrics() {
  let active = count(n in members where nodes[n] = Some(Active))  // collect_metrics, line 584
  // collect_metrics, line 585: 0.0 / 0.0 is NaN, and does not panic. Fix 1 of 3: keep the last value, as the Go version does.
  if members = {} { if ¬Probes { availability := NaN } }
  else { availability := Percent(100 * active div len(members)) }
}

action checkHealth {
  // Fix 2 of 3: probe the nodes and the connection, and record the result.
  if Probes {
    for n in members ∩ crashed { nodes[n] := Some(Failed) }
    if connection ≠ None { connection := Some({ connected: link ≠ Broken, slow: link = Slow }) }
  }
  collectMetrics()
  let failed = { NodeFailed(n) for n in members where nodes[n] = Some(Failed) }  // check_health, lines 595 to 599
  let broken = { ConnectionFailed for c in {connection} where c ≠ None ∧ ¬c.value.connected }  // check_health, lines 603 to 610
  let slow = { HighLatency for c in {connection} where c ≠ None ∧ c.value.slow }
  let low = { LowAvailability for a in {availability} where members ≠ {} ∧ a is Percent ∧ a.value ≤ 50 }
  // check_health, line 612. Fix 3 of 3: report the other two kinds as well.
  report := Some(failed ∪ broken ∪ (if Probes then slow ∪ low else {}))
}

define reports(issue: Issue) = report ≠ None → issue ∈ report.value

invariant CrashReported: ∀ n ∈ members ∩ crashed: reports(NodeFailed(n))
invariant BreakReported: connection ≠ None ∧ link = Broken → reports(ConnectionFailed)
invariant LatencyReported: connection ≠ None ∧ link = Slow → reports(HighLatency)
/// This fails even if the statuses are right, because the caller has added the nodes as inactive or failed.
invariant OutageReported: members ≠ {} ∧ (∀ n ∈ members: nodes[n] ≠ Some(Active)) → reports(LowAvailability)
invariant AvailabilityDefined: availability ≠ NaN
/// This part of the code is right: a node that was added with the status `Failed` is reported.
invariant RecordedFailureReported: ∀ n ∈ members: nodes[n] = Some(Failed) → reports(NodeFailed(n))

check default { } expect violates CrashReported
check broken { } expect violates BreakReported
check slow { } expect violates LatencyReported
check outage { } expect violates OutageReported
check empty { } expect violates AvailabilityDefined
check recorded { } checks RecordedFailureReported expect holds
check twin { Probes = True } expect holds
