use "../vector-clocks.spec"

/// A proof that vector clocks capture happened-before exactly, and that version vectors capture the inclusion of updates
/// exactly, for any number of sites and events, and with any restarts, loss and duplication.
///
/// A causal past has the first few events of each site, without gaps, and a copy has the first few updates. A vector
/// says how many. So the maximum of two vectors stands for the union of their sets, and their order for inclusion.
model VectorClocksProof from VectorClocks
  cites "Mattern, Virtual Time and Global States of Distributed Systems, 1989"
  cites "Parker et al., Detection of Mutual Inconsistency in Distributed Systems, IEEE TSE 1983"

/// The ghost sets have no capacity here, so the proof need not count their items. No step of a site depends on them.
replace type Ids = Set<Id>

process Site {
  /// `rank[i] = k` if this site's event i is its k-th update, and 0 if it is no update.
  ghost rank: Map<0..Events, 0..Events> = { i: 0 for i in 0..Events }
  /// The inverse of `rank`.
  ghost position: Map<0..Events, 0..Events> = { k: 0 for k in 0..Events }
  after change { rank[clock[self]] := version[self]; position[version[self]] := clock[self] }
}

// ------------------------------------------------------------------------------------------------------------ events

define hasHappened(v: Vector) = ∀ s ∈ Site: v[s] ≤ len(s.events)

/// A message carries the vectors of its send event, so every lemma about events also covers the messages.
lemma CopiesAreEvents using OwnEntryCounts:
  ∀ s ∈ Site, c, v ∈ Vector:
    inFlight(Copy { clock: c, version: v } from s)
      → c[s] ∈ 1..len(s.events) ∧ s.events[c[s]].clock = c ∧ s.events[c[s]].version = v
lemma NothingFromTheFuture using CopiesAreEvents:
  ∀ s ∈ Site: hasHappened(s.clock) ∧ ∀ e ∈ s.events: hasHappened(e.clock)
lemma OwnEntryCounts using CopiesAreEvents, NothingFromTheFuture: ∀ s ∈ Site: s.clock[s] = len(s.events)
lemma EventsAreNumbered using OwnEntryCounts:
  ∀ s ∈ Site, i ∈ 1..len(s.events): s.events[i].id = (s, i) ∧ s.events[i].clock[s] = i

// ----------------------------------------------------------------------------------------------------- vector clocks

define countsEvents(v: Vector, ids: Ids) = ∀ s ∈ Site, i ∈ 1..Events: (s, i) ∈ ids ⇔ i ≤ v[s]
lemma ClocksCountThePast using CopiesAreEvents, OwnEntryCounts:
  ∀ s ∈ Site: countsEvents(s.clock, s.past) ∧ ∀ e ∈ s.events: countsEvents(e.clock, e.past)

/// A clock that counts an event also counts all causes of that event. So one entry decides how the two compare.
define isClosed(v: Vector) = ∀ s ∈ Site, i ∈ 1..len(s.events): i ≤ v[s] → covers(v, s.events[i].clock)
lemma ClocksAreClosed using CopiesAreEvents, NothingFromTheFuture, OwnEntryCounts:
  ∀ s ∈ Site: isClosed(s.clock) ∧ ∀ e ∈ s.events: isClosed(e.clock)

// --------------------------------------------------------------------------------------------------- version vectors

define wasMade(v: Vector) = ∀ s ∈ Site: v[s] ≤ s.version[s]
lemma AuthorsKnowMost using CopiesAreEvents:
  ∀ s ∈ Site: wasMade(s.version) ∧ (s.rival ≠ None → wasMade(s.rival.value)) ∧ ∀ e ∈ s.events: wasMade(e.version)
lemma RanksArePast: ∀ s ∈ Site, i ∈ 1..Events: s.rank[i] ≤ s.version[s] ∧ (i > s.clock[s] → s.rank[i] = 0)
lemma RanksHaveNoGaps using CopiesAreEvents, AuthorsKnowMost, RanksArePast:
  ∀ s ∈ Site, k ∈ 1..s.version[s]: s.rank[s.position[k]] = k ∧ s.position[k] > 0

define countsUpdates(v: Vector, ids: Ids) = ∀ s ∈ Site, i ∈ 1..Events: (s, i) ∈ ids ⇔ s.rank[i] ∈ 1..v[s]
lemma VersionsCountUpdates using CopiesAreEvents, OwnEntryCounts, AuthorsKnowMost, RanksArePast:
  ∀ s ∈ Site:
    ∧ countsUpdates(s.version, s.updates)
    ∧ s.rival ≠ None → countsUpdates(s.rival.value, s.rivalUpdates)
    ∧ ∀ e ∈ s.events: countsUpdates(e.version, e.updates)

/// The last update that an entry counts is missing from every copy in which that entry is lower.
lemma LastUpdatesExist using AuthorsKnowMost, RanksHaveNoGaps, VersionsCountUpdates:
  ∀ p, s ∈ Site:
    p.version[s] > 0 → s.rank[s.position[p.version[s]]] = p.version[s] ∧ (s, s.position[p.version[s]]) ∈ p.updates

proof default { restart.total = any, duplication.total = any }
  proves ClockCondition using CopiesAreEvents, NothingFromTheFuture, OwnEntryCounts, EventsAreNumbered,
    ClocksCountThePast, ClocksAreClosed
  proves StrongClockCondition using CopiesAreEvents, NothingFromTheFuture, OwnEntryCounts, EventsAreNumbered,
    ClocksCountThePast
  proves VersionsAreExact using VersionsCountUpdates, LastUpdatesExist
  proves NoLostUpdate using CopiesAreEvents, VersionsCountUpdates

check default { Sites = 2, InFlight = 1 } expect holds
