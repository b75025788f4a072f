use "../../spec/eventual.spec"

/// Eventual consistency as the document sketches it. A write goes to one node and then to the others; each stores what arrives,
/// whatever it has. So the outcome depends on the order of arrival, and replicas do not converge. `merge_conflicts`, asked
/// about the versions of all nodes, does return the newest one: the vector clock is one for all nodes, so no two timestamps
/// are ever concurrent, and its strategies for conflicts are never used. But nobody stores what it returns.
///
/// The comments name the line of the document that a statement stands for. `propagate_write` only prints what a real system
/// would send (line 254): this is read as a message that makes its receiver write. Timestamps are vectors, ordered as Rust
/// orders sequences: by the first component that differs.
model MergeConflicts
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "06-软件架构理论体系-分布式系统理论", "EventualConsistency::write, merge_conflicts"

param Nodes = 2
param Writes = 1
/// False: as it is written. True: the twin, in which the named line keeps what is newer.
param KeepsNewer = False

/// A vector clock; of a write, it is what tells it from others.
type Timestamp = Map<Node, 0..Writes>
type Stored = Option<Timestamp>

message Written { timestamp: Timestamp } from Node to Node
network unordered

/// EventualConsistency, line 214: one clock, not one for each node.
state clock: Timestamp = { n: 0 for n in Node }
/// What merge_conflicts returned last.
state merged: Stored = None
/// Whether nothing was stored since.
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
    // Node::write, line 320: stored, whatever was there. The twin differs here and nowhere else.
    if ¬KeepsNewer ∨ data = None ∨ isNewer(msg.timestamp, data.value) {
      data := Some(msg.timestamp)  // Node::write, line 320
      current := False
    }
  }
}

define isNewer(a: Timestamp, b: Timestamp) = ∃ n ∈ Node: a[n] > b[n] ∧ ∀ m ∈ Node: m < n → a[m] = b[m]
define isConcurrent(a: Timestamp, b: Timestamp) = (∃ n ∈ Node: a[n] > b[n]) ∧ (∃ n ∈ Node: b[n] > a[n])
define versions = { n.data.value for n in Node where n.data ≠ None }
/// detect_conflicts, line 286: the versions that are concurrent with another one.
define inConflict = { v for v in versions where ∃ w ∈ versions: isConcurrent(v, w) }
define newest(candidates: Set<Timestamp>): Stored =
  if candidates = {} then None else Some(choose v in candidates where ∀ w ∈ candidates: v = w ∨ isNewer(v, w))

/// merge_conflicts, lines 268 to 275: the newest of all, or by last_write_wins (line 381) the newest of those in conflict.
action mergeConflicts when versions ≠ {} {
  merged := newest(if inConflict = {} then versions else inConflict)
  current := True
}

/// Whoever asks for all versions is given one that no other one replaces.
invariant NewestIsReturned cites "06-软件架构理论体系-分布式系统理论", "§2.2": current → merged = newest(versions)
/// With one clock for all, the strategies for conflicts are never needed.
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

/// Two writes cross: each node stores the other's.
run cross {
  n1.write; n2.write
  deliver Written from n1 to n2
  deliver Written from n2 to n1
  expect n1.data ≠ n2.data
}

check default { } expect violates Convergence
check merging { } checks NewestIsReturned, NeverInConflict expect holds
check twin { KeepsNewer = True } expect holds
