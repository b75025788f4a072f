use "../spec/eventual.spec"

/// Multi-primary replication, after Bayou. Every primary accepts writes on its own, and they exchange their logs in pairs.
/// `conflict-resolution.spec` merges states, and lets one value win. Here *operations* are replicated, and none is dropped: all
/// primaries execute all of them in the order of their timestamps, and do so again when an earlier one turns up.
///
/// So the first result of a write is tentative: two clients may both be told that they have the last seat. It is final when the
/// write is stable, which takes word from every primary. Answering at once gives up linearizability; waiting, availability.
model MultiPrimary
  cites "Terry et al., Managing Update Conflicts in Bayou, SOSP 1995", "§5, §6"
  cites "Petersen et al., Flexible Update Propagation for Weakly Consistent Replication, SOSP 1997", "§2"
  cites "分布式架构理论", "ReplicationStrategy::MultiPrimary"

param Primaries = 2
/// How many each primary accepts.
param Writes = 2
/// How many messages may be on their way at the same time.
param InFlight = 1
/// True: a client is answered only when its write is stable.
param Waits = False
/// False: a partition may last for ever.
param Heals = True

type Time = 0..Primaries*Writes
/// A write is known by its timestamp.
type Write = { time: Time, origin: Primary }
type Log = Set<Write, Primaries * Writes>
type Vector = Map<Primary, Time>

message Pull { vector: Vector } from Primary to Primary
message News { writes: Log, vector: Vector } from Primary to Primary

network unordered capacity InFlight overflow drop

/// A write stands for any operation: its result depends on the one before it.
object Cell {
  state value: Option<Primary> = None
  op swap(new: Primary): Option<Primary> { let was = value; value := Some(new); return was }
}
history ops: Cell by Primary

/// Terry, §5: the order of execution.
define precedes(v: Write, w: Write) = v.time < w.time ∨ (v.time = w.time ∧ v.origin < w.origin)
define latest(writes: Log) = choose w in writes where ∀ v ∈ writes: ¬precedes(w, v)

process Primary as p[1..Primaries] ordered {
  durable log: Log = {}
  /// Up to which time it has all writes of each primary. Its own entry is its logical clock.
  durable vector: Vector = { p: 0 for p in Primary }

  define own = { w for w in log where w.origin = self }
  /// What the log makes of its client's last write, for now.
  define result: Option<Primary> = if earlier = {} then None else Some(latest(earlier).origin)
  define earlier = { w for w in log where precedes(w, latest(own)) }
  /// Terry, §6: every clock has passed them, so nothing can come before them any more.
  define stable = { w for w in log where ∀ p ∈ Primary: w.time ≤ vector[p] }
  define isWaiting = Waits ∧ ¬(own ⊆ stable)

  /// Each primary has one client.
  action write bound len(own) < Writes ∧ ¬isWaiting {
    if idle(ops, self) { invoke ops.swap(self) }
    vector[self] += 1
    insert { time: vector[self], origin: self } into log
    answer()
  }

  /// Petersen, §2, anti-entropy: the receiver says what it has, and gets the rest, whoever has accepted it.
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

/// Petersen, §2: a vector says exactly what is in a log.
invariant PrefixProperty: ∀ p, q ∈ Primary: ∀ w ∈ q.log: w ∈ p.log ≡ w.time ≤ p.vector[w.origin]

/// Terry, §6: a stable write has its last result.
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

check default { partition.total = 1, restart.total = 1 }
  checks PrefixProperty, StableIsFinal, Convergence, OnlyWhatWasAsked, BasicallyAvailable, Stabilizes, AllStable
  expect holds
/// Answering at once: available in a partition, and not linearizable even without one.
check available { partition.total = 1, Heals = False } checks BasicallyAvailable expect holds
check tentative { } expect violates Linearizable
/// Waiting: the other way round.
check waits { Waits = True } expect holds
check unavailable { Waits = True, partition.total = 1, Heals = False } expect violates BasicallyAvailable
/// Writes are passed on by a third.
check three { Waits = True, Primaries = 3, Writes = 1 } checks PrefixProperty, StableIsFinal, Linearizable expect holds
check deep { Waits = True, Primaries = 3, Writes = 1, InFlight = 2 }
  checks PrefixProperty, StableIsFinal, Linearizable
  expect holds
