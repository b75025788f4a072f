use "../primary-backup.spec"

/// A proof that every member of the current configuration has every committed request, for any number of replicas,
/// requests and reconfigurations, and with any restarts and false suspicions. It does not cover `Linearizable`.
///
/// Each version has one list, and its primary commits only what all replicas that it waits for have prepared. Every later
/// list descends from one of these replicas, which had left the version by then. So it starts with all that the old
/// primary has committed, and all that it still can.
model PrimaryBackupProof from PrimaryBackup
  cites "Lin, Yang, Zhang & Zhou, PacificA: Replication in Log-Based Distributed Storage Systems, 2008", "§2"

/// With a value of its own, the number of initial members is arbitrary in the proof.
replace param Founders = 2

define membersOf(c: Configuration) = c.backups ∪ {c.primary}

/// For each version: its configuration, and its members together with the candidate that its primary has proposed.
ghost configs: Map<Version, Configuration> = { v: first for v in Version }
ghost voters: Map<Version, Set<Replica>> = { v: membersOf(first) for v in Version }
/// The versions that their primary has installed. It may skip one, or install it when later ones have begun.
ghost begun: Set<Version> = {0}
/// For each version: the primary's list, its length at the start, and the last serial number that the primary committed.
ghost list: Map<Version, List> = { v: [] for v in Version }
ghost start: Map<Version, Serial> = { v: 0 for v in Version }
ghost decided: Map<Version, Serial> = { v: 0 for v in Version }
/// `source[w][v]` is the replica through which the list of version w descends from the earlier version v.
ghost source: Map<Version, Map<Version, Replica>> = { w: { v: first.primary for v in Version } for w in Version }

process Manager {
  after on Propose { configs[config.version] := config; voters[config.version] := membersOf(config) }
}

process Replica {
  /// The last version in which this replica was reconciled, and how much of each version's list it has prepared.
  ghost base: Version = 0
  ghost held: Map<Version, Serial> = { v: 0 for v in Version }

  after request { list[version] := prepared; held[version] := len(prepared) }
  after on Prepare { held[version] := len(prepared) }
  after on Reconcile { base := version; held[version] := len(prepared) }
  after commit { if committed > old(committed) { decided[version] := committed } }
  after propose { if isPrimary { voters[version] := voters[version] ∪ backups } }
  after on Install {
    if isPrimary {
      insert version into begun
      list[version] := prepared
      start[version] := len(prepared)
      source[version] := { v: if v < base then source[base][v] else self for v in Version }
      base := version
      held[version] := len(prepared)
    }
  }
}

define latest = manager.config.version
define agree(a: List, b: List, n: Int) = n ≤ len(a) ∧ n ≤ len(b) ∧ ∀ i ∈ 1..n: a[i] = b[i]

// --------------------------------------------------------------------------------------- each version has one primary

define isIssued(c: Configuration) =
  c.version ≤ latest ∧ c.primary = configs[c.version].primary ∧ c.backups = configs[c.version].backups
lemma InstallsAreIssued: ∀ c ∈ Configuration: sent(Install { config: c }) → isIssued(c)
lemma ConfigsAreIssued using InstallsAreIssued: isIssued(manager.config) ∧ ∀ r ∈ Replica: isIssued(r.config)
lemma ReportsGoToThePrimary using ConfigsAreIssued:
  ∀ r, p ∈ Replica, v ∈ Version, n ∈ Serial:
    sent(Prepared { version: v, serial: n } from r to p) ∨ sent(Fetch { version: v, serial: n } from r to p)
      → v ≤ r.version ∧ configs[v].primary = p
lemma BegunByPrimary using ConfigsAreIssued: ∀ v ∈ begun: v ≤ latest ∧ v ≤ configs[v].primary.version
lemma BegunAreIssued using BegunByPrimary: ∀ v ∈ begun: v ≤ latest
/// So no version's list is ever started again.
step lemma BeginsOnce using ConfigsAreIssued, BegunByPrimary:
  ∧ ∀ v ∈ old(begun): v ≤ old(latest)
  ∧ ∀ p ∈ Replica: p.isPrimary ∧ p.version > old(p.version) → p.version ∉ old(begun)
lemma BasesArePast: ∀ r ∈ Replica:
  ∧ r.base ≤ r.version ∧ (r.reconciled ⇔ r.base = r.version) ∧ (r.isPrimary → r.reconciled ∧ r.version ∈ begun)
  ∧ r.held[r.base] = len(r.prepared)
  ∧ ∀ v ∈ Version: v > r.base → r.held[v] = 0
lemma EmptyUntilBegun using ConfigsAreIssued, ReportsGoToThePrimary, BasesArePast:
  ∀ v ∈ Version: v ∉ begun → len(list[v]) = 0 ∧ decided[v] = 0

// ------------------------------------------------------------------------------------------ each version has one list

lemma PreparesAreListed using ConfigsAreIssued, BeginsOnce, EmptyUntilBegun, PrimariesHaveTheList:
  ∀ v ∈ Version, n ∈ Serial, q ∈ Request:
    sent(Prepare { version: v, serial: n, request: q }) → n ∈ 1..len(list[v]) ∧ list[v][n] = q
lemma PrimariesHaveTheList using ConfigsAreIssued, BasesArePast, PreparesAreListed:
  ∀ p ∈ Replica:
    p.isPrimary → p.prepared = list[p.version] ∧ p.inherited = start[p.version] ∧ p.inherited ≤ len(p.prepared)

/// A replica commits nothing while it waits to be reconciled, so the reply fits its committed requests.
define isWaiting(r: Replica, v: Version) = r.version ≤ v ∧ ¬r.reconciled
lemma FetchesAreCurrent using ConfigsAreIssued, ReportsGoToThePrimary, BasesArePast:
  ∀ r ∈ Replica, v ∈ Version, n ∈ Serial:
    sent(Fetch { version: v, serial: n } from r) ∧ isWaiting(r, v) → n = r.committed
lemma RepliesArePast using ReportsGoToThePrimary, ConfigsAreIssued, BasesArePast:
  ∀ r ∈ Replica, v ∈ Version: sent(Reconcile { version: v } to r) → v ∈ begun ∧ v ≤ r.version
lemma RepliesFit using ConfigsAreIssued, ReportsGoToThePrimary, BeginsOnce, BasesArePast, PrimariesHaveTheList,
    FetchesAreCurrent, RepliesArePast:
  ∀ r ∈ Replica, v ∈ Version, rest ∈ List:
    sent(Reconcile { version: v, requests: rest } to r) ∧ isWaiting(r, v)
      → start[v] ≤ len(list[v])
        ∧ len(rest) = max(0, start[v] - r.committed)
        ∧ ∀ i ∈ r.committed+1..start[v]: list[v][i] = rest[i - r.committed]

// ----------------------------------------------------------------------------------------- a commit needs every voter

lemma ReportsAreTrue using BasesArePast:
  ∀ r ∈ Replica, v ∈ Version, n ∈ Serial: sent(Prepared { version: v, serial: n } from r) → v ≤ r.base ∧ n ≤ r.held[v]
lemma AckedIsHeld using BasesArePast, ReportsAreTrue: ∀ p, r ∈ Replica: p.acked[r] ≤ r.held[p.version]
lemma MembersVote using BasesArePast, BeginsOnce:
  ∀ v ∈ Version: membersOf(configs[v]) ⊆ voters[v] ∧ (v ∉ begun → voters[v] ⊆ membersOf(configs[v]))
lemma VotersAreAwaited using ConfigsAreIssued, BeginsOnce, MembersVote:
  ∀ p ∈ Replica: p.isPrimary → voters[p.version] ⊆ p.awaited ∪ {p}
lemma PrimariesKnowDecided using ConfigsAreIssued, ReportsGoToThePrimary, BeginsOnce, EmptyUntilBegun:
  ∀ p ∈ Replica: p.isPrimary → decided[p.version] ≤ p.committed
/// A primary that decides has an acknowledgement from each replica that it waits for.
step lemma CommitsAreAcked: ∀ p ∈ Replica, r ∈ p.awaited, n ∈ Serial:
  decided[p.version] ≠ old(decided)[p.version] ∧ p.committed > old(p.committed) ∧ n = p.acked[r] → p.committed ≤ n
/// A candidate becomes a voter only when it has caught up.
lemma VotersHoldDecided using ConfigsAreIssued, ReportsGoToThePrimary, BeginsOnce, BasesArePast, EmptyUntilBegun,
    ReportsAreTrue, AckedIsHeld, MembersVote, VotersAreAwaited, PrimariesKnowDecided, CommitsAreAcked:
  ∀ v ∈ Version, r ∈ voters[v]: decided[v] ≤ r.held[v]

/// Serial number n was decided in version v or before it.
define isDecided(n: Serial, v: Version) = n ≤ 0 ∨ ∃ u ∈ 0..v: n ≤ decided[u]
lemma CommittedIsDecided using ConfigsAreIssued, ReportsGoToThePrimary, BeginsOnce, BasesArePast, EmptyUntilBegun,
    PrimariesKnowDecided:
  ∧ ∀ r ∈ Replica: isDecided(r.committed, r.base)
  ∧ ∀ v ∈ Version, n ∈ Serial: sent(Commit { version: v, serial: n }) → isDecided(n, v)

// -------------------------------------------------------------------------------- later versions keep what is decided

/// A member was a voter of each earlier version, unless it has been reconciled with a later one.
define descends(c: Configuration, w: Version) = ∀ r ∈ membersOf(c), v ∈ Version: v < w → r ∈ voters[v] ∨ v < r.base
lemma ProposalsDescend using ConfigsAreIssued, ReportsGoToThePrimary, BasesArePast, ReportsAreTrue, MembersVote,
    MembersDescend:
  ∀ c ∈ Configuration: sent(Propose { config: c }) → c.version ≤ latest + 1 ∧ descends(c, c.version)
lemma MembersDescend using BasesArePast, ProposalsDescend: ∀ w ∈ 0..latest: descends(configs[w], w)

/// Voter r has left version v, and version w starts with all that r prepared there.
define handsOver(r: Replica, v: Version, w: Version) =
  r ∈ voters[v] ∧ v < r.version ∧ r.held[v] ≤ start[w] ∧ agree(list[v], list[w], r.held[v])
/// A new primary is such a voter itself, or it has the start of a list that came from one.
lemma SomeVoterHandsOver using ConfigsAreIssued, BeginsOnce, BasesArePast, EmptyUntilBegun, PrimariesHaveTheList,
    MembersDescend, ReplicasFollow:
  ∀ w ∈ begun, v ∈ Version: v < w → handsOver(source[w][v], v, w)
lemma DecidedIsInherited using VotersHoldDecided, SomeVoterHandsOver:
  ∀ w ∈ begun, v ∈ Version: v < w → decided[v] ≤ start[w] ∧ agree(list[v], list[w], decided[v])
/// So the committed requests that a replica keeps when it is reconciled are in the new list too.
lemma ReplicasFollow using ConfigsAreIssued, BeginsOnce, BasesArePast, PreparesAreListed, PrimariesHaveTheList,
    RepliesArePast, RepliesFit, CommittedIsDecided, DecidedIsInherited:
  ∀ r ∈ Replica:
    r.base ∈ begun
    ∧ max(r.committed, start[r.base]) ≤ len(r.prepared)
    ∧ agree(r.prepared, list[r.base], len(r.prepared))

/// A current member has each decided request, either as a voter of its version or from a later list.
lemma MembersVotedOrInherited using ConfigsAreIssued, MembersVote, MembersDescend:
  ∀ r ∈ members, v ∈ 0..latest: r ∈ voters[v] ∨ v < r.base
lemma MembersHeldOrInherited using BegunAreIssued, EmptyUntilBegun, VotersHoldDecided, MembersVotedOrInherited:
  ∀ r ∈ members, v ∈ Version: decided[v] ≤ r.held[v] ∨ v < r.base
lemma MembersHaveDecided using BasesArePast, DecidedIsInherited, ReplicasFollow, MembersHeldOrInherited:
  ∀ r ∈ members, v ∈ Version: agree(r.prepared, list[v], decided[v])

proof default { restart.total = any }
  proves CommitInvariant using CommittedIsDecided, DecidedIsInherited, ReplicasFollow, MembersHaveDecided

check default { Requests = 1 } expect holds
