/// Vector clocks and version vectors, which are often confused. A vector clock counts all events at each site and captures the
/// happened-before relation (Fidge; Mattern). A version vector counts only the updates in a copy of a file, and determines
/// whether one copy may replace another (Parker et al.). Here sites update a file, exchange copies, and maintain both vectors.
model VectorClocks
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "Mattern, Virtual Time and Global States of Distributed Systems, 1989"
  cites "Parker et al., Detection of Mutual Inconsistency in Distributed Systems, IEEE TSE 1983"

param Sites = 3
/// The total number of events across all sites. This bounds the search; the protocol has no such limit.
param Events = 5
/// The maximum number of messages in flight.
param InFlight = 2

/// The timestamp used to compare events. The sum of a vector clock's entries is a valid Lamport (scalar) clock.
type Stamp = VectorClock | ScalarClock | VersionVector
param stamp: Stamp = VectorClock

type Vector = Map<Site, 0..Events>

define zero: Vector = { s: 0 for s in Site }
define covers(a: Vector, b: Vector) = ∀ s ∈ Site: a[s] ≥ b[s]
define isLess(a: Vector, b: Vector) = a ≠ b ∧ covers(b, a)
define join(a: Vector, b: Vector): Vector = { s: max(a[s], b[s]) for s in Site }

message Copy { clock: Vector, version: Vector } from Site to Site

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

process Site as n[1..Sites] {
  durable clock: Vector = zero
  durable version: Vector = zero
  /// The version of a received copy that conflicts with the local one. Further conflicting copies are dropped and must be resent.
  durable rival: Option<Vector> = None

  /// The sets that `clock`, `version` and `rival` encode: the site's causal past, and the updates in each of the two copies.
  ghost past: Ids = {}
  ghost updates: Ids = {}
  ghost rivalUpdates: Ids = {}
  ghost events: Seq<Event, Events> = []
  define next = (self, len(events) + 1)

  action update bound clock[self] < Events { change() }

  /// Parker: reconciling takes the maximum of each entry, and counts as an update by the reconciling site.
  action reconcile when rival ≠ None bound clock[self] < Events {
    version := join(version, rival.value)
    updates := updates ∪ rivalUpdates
    settle()
    change()
  }

  /// Mattern: a message carries the timestamp of its send event.
  action send(peer in Site) when peer ≠ self bound clock[self] < Events {
    advance()
    send Copy { clock, version } to peer
  }

  /// Mattern: the receiver takes the maximum of each entry. Parker: a copy is replaced only by one that dominates it.
  on Copy from sender {
    clock := join(clock, msg.clock)
    past := past ∪ sender.events[msg.clock[sender]].past
    if covers(msg.version, version) {
      version := msg.version
      updates := sender.events[msg.clock[sender]].updates
      if rival ≠ None ∧ covers(version, rival.value) { settle() }
    } else if rival = None ∧ ¬covers(version, msg.version) {
      rival := Some(msg.version)
      rivalUpdates := sender.events[msg.clock[sender]].updates
    }
    advance()
  }

  procedure change() {
    version[self] += 1
    insert next into updates
    advance()
  }

  procedure settle() { rival := None; rivalUpdates := {} }

  /// Mattern: every event increments the site's own entry.
  procedure advance() {
    clock[self] += 1
    insert next into past
    append { id: next, clock: clock, version: version, past: past, updates: updates } to events
  }
}

fault loss
fault duplication { total: 0 }
fault restart { total: 0 }

constraint sum(s.clock[s] for s in Site) ≤ Events

type Id = (Site, 1..Events)
type Ids = Set<Id, Events + 1>
type Event = { id: Id, clock: Vector, version: Vector, past: Ids, updates: Ids }

define happenedBefore(e: Event, f: Event) = e.id ≠ f.id ∧ e.id ∈ f.past
define seemsBefore(e: Event, f: Event) = match stamp {
  VectorClock: isLess(e.clock, f.clock),
  ScalarClock: sum(e.clock[s] for s in Site) < sum(f.clock[s] for s in Site),
  VersionVector: isLess(e.version, f.version)
}

/// Lamport's clock condition: a cause has a lower timestamp than its effect. Each new event is compared with all others.
step invariant ClockCondition: ∀ p ∈ Site:
  p.next ≠ old(p.next) → ∀ s ∈ Site, e ∈ s.events: happenedBefore(e, last(p.events)) → seemsBefore(e, last(p.events))
/// Mattern's strong clock condition adds the converse, so concurrent events have incomparable timestamps.
step invariant StrongClockCondition: ∀ p ∈ Site:
  p.next ≠ old(p.next)
    → ∀ s ∈ Site, e ∈ s.events:
        happenedBefore(e, last(p.events)) ∨ ¬(seemsBefore(e, last(p.events)) ∨ seemsBefore(last(p.events), e))
/// Parker: one version dominates another exactly when its copy includes all updates of the other.
invariant VersionsAreExact: ∀ p, q ∈ Site: covers(p.version, q.version) ⇔ q.updates ⊆ p.updates
invariant NoFalseConflict: ∀ s ∈ Site: s.rival ≠ None → ¬(s.rivalUpdates ⊆ s.updates) ∧ ¬(s.updates ⊆ s.rivalUpdates)
step invariant NoLostUpdate: ∀ s ∈ Site: old(s.updates) ⊆ s.updates

reachable Reconciled: ∃ s ∈ Site: ∃ i ∈ 2..len(s.events):
  (s, i) ∈ s.updates ∧ len(s.events[i].updates) > len(s.events[i - 1].updates) + 1

check default { } expect holds
/// A reconciled copy returns to a site that has also detected the conflict.
check longer { Sites = 2, Events = 9, InFlight = 1, loss.total = 0 } expect holds
check faults { Sites = 2, Events = 5, restart.total = 1, duplication.total = 1 } expect holds
/// A scalar clock orders events that are concurrent.
check scalar { stamp = ScalarClock } expect violates StrongClockCondition
/// A version vector is not a clock, because it does not count sends and receives.
check versions { stamp = VersionVector } expect violates ClockCondition
check deep { Events = 7, restart.total = 1, duplication.total = 1 } expect holds
