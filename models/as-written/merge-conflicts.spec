use "../../spec/eventual.spec"

/// Eventual consistency as written in Systems Theory §2.2 (see docs/sources.md). A write goes to one node and then to the
/// others, and each node overwrites its value unconditionally. The result depends on arrival order, so replicas do not
/// converge. Given all nodes' versions, `merge_conflicts` does return the newest, but its result is never stored. Its
/// conflict resolution strategies are dead code: all nodes share one vector clock, so no two timestamps are ever concurrent.
///
/// Line numbers refer to that article. `propagate_write` only prints what a real system
/// would send (line 254); the model sends a message that makes the receiver perform the
/// write. Timestamps are vectors, compared lexicographically like Rust sequences.
model MergeConflicts
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "06-软件架构理论体系-分布式系统理论", "EventualConsistency::write, merge_conflicts"

param Nodes = 2
param Writes = 1
/// False: the code as written. True: the fixed version, in which a node keeps the newer value.
param KeepsNewer = False

/// A vector clock. A write is identified by its timestamp.
type Timestamp = Map<Node, 0..Writes>
type Stored = Option<Timestamp>

message Written { timestamp: Timestamp } from Node to Node
network unordered

/// EventualConsistency, line 214: a single clock shared by all nodes.
state clock: Timestamp = { n: 0 for n in Node }
/// The last result of merge_conflicts.
state merged: Stored = None
/// True if no node has stored a value since that call.
state current: Bool = False

process Node as n[1..Nodes] ordered {
  shared data: Stored = None  // Node, line 301: one version of the key

  action write when clock[self] < Writes {
    clock[self] += 1  // write, line 232: vector_clock.increment
    data := Some(clock)  // write, line 235; Node::write, line 320
    current := False
    broadcast Written { timestamp: clock }  // write, line 238; propagate_write, line 252: for each other node
  }

  on Written {
    // Node::write, line 320: overwrites unconditionally. Fix: store only a newer value.
    if ¬KeepsNewer ∨ data = None ∨ isNewer(msg.timestamp, data.value) {
      data := Some(msg.timestamp)  // Node::write, line 320
      current := False
    }
  }
}

define isNewer(a: Timestamp, b: Timestamp) = ∃ n ∈ Node: a[n] > b[n] ∧ ∀ m ∈ Node: m < n → a[m] = b[m]
define isConcurrent(a: Timestamp, b: Timestamp) = (∃ n ∈ Node: a[n] > b[n]) ∧ (∃ n ∈ Node: b[n] > a[n])
define versions = { n.data.value for n in Node where n.data ≠ None }
/// detect_conflicts, line 286: the versions that are concurrent with some other version.
define inConflict = { v for v in versions where ∃ w ∈ versions: isConcurrent(v, w) }
define newest(candidates: Set<Timestamp>): Stored =
  if candidates = {} then None else Some(choose v in candidates where ∀ w ∈ candidates: v = w ∨ isNewer(v, w))

/// merge_conflicts, lines 268 to 275: the newest version, or the newest conflicting version (last_write_wins, line 381).
action mergeConflicts when versions ≠ {} {
  merged := newest(if inConflict = {} then versions else inConflict)
  current := True
}

/// Merging all versions returns the newest.
invariant NewestIsReturned cites "06-软件架构理论体系-分布式系统理论", "§2.2": current → merged = newest(versions)
/// With a single shared clock, conflict resolution is never needed.
invariant NeverInConflict: inConflict = {}

satisfies EventualConsistency with {
  Replica = Node,
  Answer = Stored,
  read = { n: n.data for n in Node },
  writing = ∃ n ∈ Node: clock[n] < Writes
}
fair weak Node.write
fair weak deliver Written for each from, to
reachable EveryoneHasIt: ∀ n ∈ Node: n.data = Some(clock)

/// Two writes cross in flight, and each node ends up with the other's value.
run cross {
  n1.write; n2.write
  deliver Written from n1 to n2
  deliver Written from n2 to n1
  expect n1.data ≠ n2.data
}

check default { } expect violates Convergence
check merging { } checks NewestIsReturned, NeverInConflict expect holds
check twin { KeepsNewer = True } expect holds
