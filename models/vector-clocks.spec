/// Two vectors that are often confused. A vector clock counts all events of each site, and says which happened before which
/// (Fidge; Mattern). A version vector counts only the updates that a copy of a file reflects, and says whether one copy may
/// replace another (Parker et al.). Here sites update a file and send each other their copies, and keep both.
model VectorClocks
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "Mattern, Virtual Time and Global States of Distributed Systems, 1989"
  cites "Parker et al., Detection of Mutual Inconsistency in Distributed Systems, IEEE TSE 1983"

param Sites = 3
/// Of all sites together. The protocol knows no such limit.
param Events = 5
/// How many messages may be on their way at the same time.
param InFlight = 2

/// What events are compared by. The sum of a vector clock's entries is a scalar clock in Lamport's sense.
type Stamp = VectorClock | ScalarClock | VersionVector
param stamp: Stamp = VectorClock

type Vector = Map<Site, 0..Events>

define zero: Vector = { s: 0 for s in Site }
define covers(a: Vector, b: Vector) = ∀ s ∈ Site: a[s] ≥ b[s]
define isLess(a: Vector, b: Vector) = a ≠ b ∧ covers(b, a)
define join(a: Vector, b: Vector): Vector = { s: max(a[s], b[s]) for s in Site }

message Copy { clock: Vector, version: Vector } from Site to Site

network unordered capacity InFlight overflow drop  // what does not fit is lost

process Site as n[1..Sites] {
  durable clock: Vector = zero
  durable version: Vector = zero
  /// The version of a copy that is in conflict with its own. Further ones have to come again.
  durable rival: Option<Vector> = None

  /// What the three stand for: the events that have led here, and the updates in each of the two copies.
  ghost past: Ids = {}
  ghost updates: Ids = {}
  ghost rivalUpdates: Ids = {}
  ghost events: Seq<Event, Events> = []
  define next = (self, len(events) + 1)

  action update bound clock[self] < Events { change() }

  /// Parker: a reconciled copy has the greater of each entry, and is an update of the site that has made it.
  action reconcile when rival ≠ None bound clock[self] < Events {
    version := join(version, rival.value)
    updates := updates ∪ rivalUpdates
    settle()
    change()
  }

  /// Mattern: a message carries the time of its sending.
  action send(peer in Site) when peer ≠ self bound clock[self] < Events {
    advance()
    send Copy { clock, version } to peer
  }

  /// Mattern: the receiver takes the greater of each entry. Parker: a copy gives way only to one that dominates it.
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

  /// Mattern: each event advances its site's own entry.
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

/// Lamport: a cause has an earlier time than its effect. Each new event is compared with all others.
step invariant ClockCondition: ∀ p ∈ Site:
  p.next ≠ old(p.next) → ∀ s ∈ Site, e ∈ s.events: happenedBefore(e, last(p.events)) → seemsBefore(e, last(p.events))
/// Mattern: and nothing else has, so concurrent events can be told.
step invariant StrongClockCondition: ∀ p ∈ Site:
  p.next ≠ old(p.next)
    → ∀ s ∈ Site, e ∈ s.events:
        happenedBefore(e, last(p.events)) ∨ ¬(seemsBefore(e, last(p.events)) ∨ seemsBefore(last(p.events), e))
/// Parker: a version dominates another exactly when its copy has all updates of the other.
invariant VersionsAreExact: ∀ p, q ∈ Site: covers(p.version, q.version) ⇔ q.updates ⊆ p.updates
invariant NoFalseConflict: ∀ s ∈ Site: s.rival ≠ None → ¬(s.rivalUpdates ⊆ s.updates) ∧ ¬(s.updates ⊆ s.rivalUpdates)
step invariant NoLostUpdate: ∀ s ∈ Site: old(s.updates) ⊆ s.updates

reachable Reconciled: ∃ s ∈ Site: ∃ i ∈ 2..len(s.events):
  (s, i) ∈ s.updates ∧ len(s.events[i].updates) > len(s.events[i - 1].updates) + 1

check default { } expect holds
/// A reconciled copy comes back to a site that knows of the conflict too.
check longer { Sites = 2, Events = 9, InFlight = 1, loss.total = 0 } expect holds
check faults { Sites = 2, Events = 5, restart.total = 1, duplication.total = 1 } expect holds
/// One number orders events that have nothing to do with each other.
check scalar { stamp = ScalarClock } expect violates StrongClockCondition
/// A version vector is no clock: it does not see messages.
check versions { stamp = VersionVector } expect violates ClockCondition
check deep { Events = 7, restart.total = 1, duplication.total = 1 } expect holds
