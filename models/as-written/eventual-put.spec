use "../../spec/eventual.spec"

/// An eventually consistent put as the document sketches it. Each node stores what comes last, and nothing ever compares the nodes:
/// after two puts at the same time they differ for good. Comparing the timestamps would not be enough: `Instant::now().elapsed()` is
/// the time between two calls, not the time of day, and may well be the same for both.
///
/// The comments name the line of the document that a statement stands for. There is one key. Each spawned task is one step, since it
/// holds the node's lock (line 316).
model EventualPutAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::eventual_put, write_to_node"

param Nodes = 2
param Puts = 2
/// False: as it is written. True: the twin, in which a node keeps the value with the later timestamp …
param KeepsLater = False
/// … and a later put has a later one.
param ClockRuns = False

type Value = { data: 1..Puts, timestamp: 0..Puts }  // a put is known by its number

state puts: 0..Puts = 0

process Node as n[1..Nodes] {
  shared stored: Option<Value> = None  // add_node, line 115
  shared spawned: Set<Value> = {}  // tasks for this node that have not run yet

  action write(value in spawned) {
    remove value from spawned  // eventual_put, line 192
    // The twin differs here, in its clock, and nowhere else.
    if KeepsLater ∧ stored ≠ None ∧ stored.value.timestamp ≥ value.timestamp { return }
    stored := Some(value)  // write_to_node, line 317
  }
}

action put when puts < Puts {
  puts += 1  // ours
  let timestamp = if ClockRuns then puts else 0  // eventual_put, line 181
  for p in Node { insert { data: puts, timestamp: timestamp } into p.spawned }  // eventual_put, lines 186 to 191
}

fair weak Node

type Answer = Option<Value>
satisfies EventualConsistency with {
  Replica = Node,
  Answer = Answer,
  read = { p: p.stored for p in Node },
  writing = ∃ p ∈ Node: p.spawned ≠ {}
}
terminal when puts = Puts

check default { } expect violates Convergence
check sameTimestamps { KeepsLater = True } expect violates Convergence
check twin { KeepsLater = True, ClockRuns = True } expect holds
