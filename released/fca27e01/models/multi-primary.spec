use "../spec/eventual.spec"

/// Multi-primary replication, based on Bayou. Every primary accepts writes independently, and primaries exchange their logs
/// pairwise. Unlike `conflict-resolution.spec`, which merges states and picks a winner, this model replicates operations
/// and drops none. Every primary executes all of them in timestamp order, and re-executes them when an earlier one arrives.
///
/// A write's first result is therefore tentative: two clients may both get the last seat. It becomes final when the write is
/// stable, which requires hearing from every primary. Replying at once gives up linearizability, and waiting gives up availability.
model MultiPrimary
  cites "Terry et al., Managing Update Conflicts in Bayou, SOSP 1995", "§5, §6"
  cites "Petersen et al., Flexible Update Propagation for Weakly Consistent Replication, SOSP 1997", "§2"
  cites "分布式架构理论", "ReplicationStrategy::MultiPrimary"

param Primaries = 2
/// The number of writes that each primary accepts.
param Writes = 2
/// The maximum number of messages in flight.
param InFlight = 1
/// If True, a primary replies to its client only once the write is stable.
param Waits = False
/// If False, a partition may be permanent.
param Heals = True

type Time = 0..Primaries*Writes
/// A write is identified by its timestamp.
type Write = { time: Time, origin: Primary }
type Log = Set<Write, Primaries * Writes>
type Vector = Map<Primary, Time>

message Pull { vector: Vector } from Primary to Primary
message News { writes: Log, vector: Vector } from Primary to Primary

network unordered capacity InFlight overflow drop

/// `swap` represents any operation whose result depends on the preceding operation.
object Cell {
  state value: Option<Primary> = None
  op swap(new: Primary): Option<Primary> { let was = value; value := Some(new); return was }
}
history ops: Cell by Primary

/// Terry, §5: the execution order.
define precedes(v: Write, w: Write) = v.time < w.time ∨ (v.time = w.time ∧ v.origin < w.origin)
define latest(writes: Log) = choose w in writes where ∀ v ∈ writes: ¬precedes(w, v)

process Primary as p[1..Primaries] ordered {
  durable log: Log = {}
  /// For each primary, the time up to which this log has all of its writes. This primary's own entry is its logical clock.
  durable vector: Vector = { p: 0 for p in Primary }

  define own = { w for w in log where w.origin = self }
  /// The tentative result of this primary's latest write, given the current log.
  define result: Option<Primary> = if earlier = {} then None else Some(latest(earlier).origin)
  define earlier = { w for w in log where precedes(w, latest(own)) }
  /// Terry, §6: a write is stable once every clock has reached its time, because no earlier write can then appear.
  define stable = { w for w in log where ∀ p ∈ Primary: w.time ≤ vector[p] }
  define isWaiting = Waits ∧ ¬(own ⊆ stable)

  /// Each primary has one client.
  action write bound len(own) < Writes ∧ ¬isWaiting {
    if idle(ops, self) { invoke ops.swap(self) }
    vector[self] += 1
    insert { time: vector[self], origin: self } into log
    answer()
  }

  /// Petersen, §2, anti-entropy: the receiver sends its version vector and gets all writes it lacks, from any origin.
  action pull(peer in Primary) when peer ≠ self { send Pull { vector } to peer }

  on Pull {
    if ∃ p ∈ Primary: vector[p] > msg.vector[p] {
      reply News { writes: { w for w in log where w.time > msg.vector[w.origin] }, vector }
    }
  }

  on News {
    log := log ∪ msg.writes
    vector := { p: max(vector[p], msg.vector[p]) for p in Primary }
    vector[self] := max({ vector[p] for p in Primary })
    answer()
  }

  procedure answer() { if ¬idle(ops, self) ∧ ¬isWaiting { respond ops with result } }
}

fault loss
fault duplication { total: 0 }
fault partition { total: 0 }
fault restart { total: 0 }

/// Petersen, §2, the prefix property: a version vector determines exactly which writes are in the log.
invariant PrefixProperty: ∀ p, q ∈ Primary: ∀ w ∈ q.log: w ∈ p.log ≡ w.time ≤ p.vector[w.origin]

/// Terry, §6: no missing write precedes a stable write, so the result of a stable write is final.
invariant StableIsFinal: ∀ p, q ∈ Primary: ∀ w ∈ q.log ∖ p.log: ∀ v ∈ p.stable: precedes(v, w)

invariant Linearizable: linearizable(ops)

satisfies EventualConsistency with {
  Replica = Primary,
  Answer = Log,
  read = { p: p.log for p in Primary },
  writing = ∃ p ∈ Primary: len(p.own) < Writes
}

satisfies Base with {
  Request = Primary,
  asked = { p for p in Primary where p.own ≠ {} },
  answered = { p for p in Primary where p.own ≠ {} ∧ ¬p.isWaiting }
}

property Stabilizes: ◇ □ ∀ p ∈ Primary: p.stable = p.log

fair weak heal when Heals
fair strong Primary.pull for each peer
fair strong deliver Pull for each from, to
fair strong deliver News for each from, to

reachable AllStable: ∀ p ∈ Primary: len(p.stable) = Primaries * Writes

check default { InFlight = 2, partition.total = 1, restart.total = 1 }
  checks PrefixProperty, StableIsFinal, Convergence, OnlyWhatWasAsked, BasicallyAvailable, Stabilizes, AllStable
  expect holds
/// Replying immediately is available during a partition, but is not linearizable even without one.
check available { partition.total = 1, Heals = False } checks BasicallyAvailable expect holds
check tentative { } expect violates Linearizable
/// Waiting for stability is linearizable, but is unavailable during a partition.
check waits { Waits = True } expect holds
check unavailable { Waits = True, partition.total = 1, Heals = False } expect violates BasicallyAvailable
/// Writes can be relayed through a third primary.
check three { Waits = True, Primaries = 3, Writes = 1 } checks PrefixProperty, StableIsFinal, Linearizable expect holds
check deep { Waits = True, Primaries = 3, Writes = 1, InFlight = 2 }
  checks PrefixProperty, StableIsFinal, Linearizable
  expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { partition.total = 1, restart.total = 1 }
  checks PrefixProperty, StableIsFinal, Convergence, OnlyWhatWasAsked, BasicallyAvailable, Stabilizes, AllStable
  expect holds
