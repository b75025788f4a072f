use "../../spec/eventual.spec"

/// An eventually consistent put as written in Rust Analysis, "Consistency protocols" (see docs/sources.md). Each node keeps the value
/// that arrives last and nodes never reconcile, so two concurrent puts can leave them permanently different. Comparing timestamps
/// would not be enough: `Instant::now().elapsed()` is the time between two calls, not the time of day, so the timestamps may be equal.
///
/// Line numbers refer to that article. The model has one key. Each
/// spawned task is one step, because it holds the node's lock (line 316).
model EventualPutAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::eventual_put, write_to_node"

param Nodes = 2
param Puts = 2
/// False: the code as written. True: the first half of the fix, in which a node keeps the value with the later timestamp.
param KeepsLater = False
/// The second half of the fix: timestamps increase with each put.
param ClockRuns = False

type Value = { data: 1..Puts, timestamp: 0..Puts }  // data is the number of the put

state puts: 0..Puts = 0

process Node as n[1..Nodes] {
  shared stored: Option<Value> = None  // add_node, line 115
  shared spawned: Set<Value> = {}  // tasks for this node that have not run yet

  action write(value in spawned) {
    remove value from spawned  // eventual_put, line 192
    // Fix: ignore a value that is not newer than the stored one. This also needs `ClockRuns`.
    if KeepsLater ∧ stored ≠ None ∧ stored.value.timestamp ≥ value.timestamp { return }
    stored := Some(value)  // write_to_node, line 317
  }
}

action put when puts < Puts {
  puts += 1  // model only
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
