use "../logless-reconfiguration.spec"

/// A proof that a term has one primary, and that each primary has the committed entries, while the members change.
///
/// Consider the last change before a term, from the members A to B. A majority of A knew their configuration, so no
/// candidate with an older one can win. Every more recent configuration has the members A or B, so the majorities that
/// still matter intersect. The rest is the argument for Raft.
model LoglessReconfigurationProof from LoglessReconfiguration

type Number = 0..MaxVersion
define noProgress: Progress = { configTerm: 0, version: 1, lastTerm: 0, length: 0 }

// The history of each term. Term 0 counts as one that changed the members, from the founders to the founders.
ghost primaryOf: Map<Term, Option<Server>> = { t: None for t in Term }
/// The primary's progress at its election.
ghost start: Map<Term, Progress> = { t: noProgress for t in Term }
/// The first and last version of each term. Both are 0 if the term has no primary.
ghost first: Map<Term, Number> = { t: 0 for t in Term }
ghost latest: Map<Term, Number> = { t: if t = 0 then 1 else 0 for t in Term }
ghost membersOf: Map<Term, Map<Number, Set<Server>>> = { t: { v: founders for v in Number } for t in Term }
ghost termLog: Map<Term, Log> = { t: [] for t in Term }
/// The primary's commitIndex, and the last version in which a majority was known to store it.
ghost termCommit: Map<Term, Index> = { t: 0 for t in Term }
ghost commitVersion: Map<Term, Number> = { t: 0 for t in Term }
/// The nearest terms before and after each term that changed the members, or 0. They save the lemmas an `∃`.
ghost changeBefore: Map<Term, Term> = { t: 0 for t in Term }
ghost changeAfter: Map<Term, Term> = { t: 0 for t in Term }
/// Of the primaries after each term, the term of the one that started from the oldest configuration, or 0.
ghost oldestAfter: Map<Term, Term> = { t: 0 for t in Term }

define ageOf(p: Progress) = (p.configTerm, p.version)

process Server {
  ghost votedIn: Map<Term, Option<Server>> = { t: None for t in Term }
  /// This server's progress when it ran in each term.
  ghost offered: Map<Term, Progress> = { t: noProgress for t in Term }
  /// The last version, and the length of the log, that this server got from each term while it was in that term.
  ghost held: Map<Term, Number> = { t: if t = 0 then 1 else 0 for t in Term }
  ghost stored: Map<Term, Index> = { t: 0 for t in Term }

  after campaign {
    votedIn[term] := Some(self)
    offered[term] := progress
  }

  after on RequestVote {
    if voted ∧ (¬old(voted) ∨ term > old(term)) { votedIn[term] := Some(candidate) }
  }

  after becomePrimary {
    primaryOf[term] := Some(self)
    start[term] := offered[term]
    first[term] := config.version
    latest[term] := config.version
    membersOf[term][config.version] := config.members
    termLog[term] := log
    held[term] := config.version
    oldestAfter := {
      t: if t < term ∧ (oldestAfter[t] = 0 ∨ ageOf(start[term]) < ageOf(start[oldestAfter[t]]))
        then term
        else oldestAfter[t]
      for t in Term
    }
  }

  after on Heartbeat {
    if config.term = term { held[term] := config.version }
    if lastTermOf(log) = term { stored[term] := len(log) }
  }

  after write {
    termLog[term] := log
    stored[term] := len(log)
  }

  after commit {
    termCommit[term] := commitIndex
    commitVersion[term] := config.version
  }

  after change {
    latest[term] := config.version
    membersOf[term][config.version] := config.members
    held[term] := config.version
    commitVersion[term] := config.version - 1
    changeBefore := { t: if changeBefore[t] < term ∧ term < t then term else changeBefore[t] for t in Term }
    changeAfter := {
      t: if t < term ∧ (changeAfter[t] = 0 ∨ term < changeAfter[t]) then term else changeAfter[t]
      for t in Term
    }
  }
}

define isElected(t: Term) = t > 0 ∧ latest[t] > 0
define hasChanged(t: Term) = first[t] < latest[t]
define isKnown(c: Config) =
  first[c.term] ≤ c.version ∧ c.version ≤ latest[c.term] ∧ c.members = membersOf[c.term][c.version]

// ------------------------------------------------------------------------------------------------------ histories

lemma Terms using Heartbeats:
  ∀ s ∈ Server:
    s.config.term ≤ s.term ∧ (s.role = Candidate → s.config.term < s.term) ∧ (s.role ≠ Secondary → s.voted ∧ s.term > 0)
lemma Versions using Primaries, Terms:
  ∧ first[0] = 0 ∧ latest[0] = 1 ∧ membersOf[0][0] = membersOf[0][1]
  ∧ ∀ t ∈ Term: first[t] ≤ latest[t] ∧ isElected(t) = (primaryOf[t] ≠ None) ∧ (isElected(t) → first[t] > 0)
lemma WinsOnce: ∀ s ∈ Server, t ∈ Term: primaryOf[t] = Some(s) → t < s.term ∨ (t = s.term ∧ s.role ≠ Candidate)
lemma Primaries using WinnerIsFirst, Versions, Terms, WinsOnce:
  ∀ s ∈ Server:
    s.role = Primary → primaryOf[s.term] = Some(s) ∧ s.config.term = s.term ∧ s.config.version = latest[s.term]
lemma ConfigsAreKnown using WinnerIsFirst, Primaries, Heartbeats: ∀ s ∈ Server: isKnown(s.config)
lemma Heartbeats using WinnerIsFirst, Primaries, ConfigsAreKnown, Terms:
  ∀ c ∈ Config: inFlight(Heartbeat { config: c }) → c.term > 0 ∧ isKnown(c)
lemma Held using Terms, Primaries, ConfigsAreKnown, Heartbeats, WinnerIsFirst:
  ∀ s ∈ Server, t ∈ Term:
    ∧ s.held[t] ≤ latest[t]
    ∧ t > s.config.term → s.held[t] = 0
    ∧ t = s.config.term → s.held[t] = s.config.version
lemma NearestChanges using Primaries, Versions, WinnerIsFirst, Terms:
  ∀ u ∈ Term:
    ∧ hasChanged(changeBefore[u]) ∧ (u > 0 → changeBefore[u] < u)
    ∧ changeAfter[u] > 0 → hasChanged(changeAfter[u]) ∧ u < changeAfter[u]
lemma NoNearerChange using Primaries, Versions, WinnerIsFirst:
  ∀ t, u ∈ Term:
    t < u → (hasChanged(t) → t ≤ changeBefore[u]) ∧ (hasChanged(u) → 0 < changeAfter[t] ∧ changeAfter[t] ≤ u)

// ---------------------------------------------------------------------------------------------------------- votes

lemma VotesOnce: ∀ s ∈ Server, t ∈ Term: t > s.term ∨ (t = s.term ∧ ¬s.voted) → s.votedIn[t] = None
lemma Requests: ∀ c ∈ Server, t ∈ Term, p ∈ Progress:
  inFlight(RequestVote { term: t, progress: p } from c) → t ≤ c.term ∧ p = c.offered[t]
lemma Candidates: ∀ c ∈ Server: c.role = Candidate → c.offered[c.term] = c.progress
lemma VotesInFlight using VotesOnce:
  ∀ s, c ∈ Server, t ∈ Term: inFlight(Vote { term: t } from s to c) → s.votedIn[t] = Some(c)
lemma VotesCounted using VotesOnce, VotesInFlight: ∀ s, c ∈ Server: s ∈ c.votes → s.votedIn[c.term] = Some(c)
lemma VotesWereRequested using Requests: ∀ s, c ∈ Server, t ∈ Term: s.votedIn[t] = Some(c) → t ≤ c.term
/// A voter has no configuration from an earlier term that is more recent than its candidate's.
lemma VotersConfigs using VotesOnce, VotesWereRequested, Requests, Held:
  ∀ s, c ∈ Server, t, u ∈ Term: s.votedIn[u] = Some(c) ∧ t < u ∧ s.held[t] > 0 → (t, s.held[t]) ≤ ageOf(c.offered[u])
lemma PrimariesHadQuorums using VotesOnce, VotesCounted, Primaries, Versions:
  ∀ t ∈ Term: isElected(t) → isQuorum({ s for s in Server where s.votedIn[t] = primaryOf[t] }, membersOf[t][first[t]])

// ------------------------------------------------------------------------------------------------- configurations

define differByOne(a: Set<Server>, b: Set<Server>) = ∀ p, q ∈ Server: (p ∈ a) ≠ (p ∈ b) ∧ (q ∈ a) ≠ (q ∈ b) → p = q
/// Version v of term t is one of the two versions of the last change before term u, or a copy of one.
define isCurrent(t: Term, v: Number, u: Term) =
  ∧ changeBefore[u] ≤ t
  ∧ latest[changeBefore[u]] - 1 ≤ v ∧ v ≤ latest[changeBefore[u]]
  ∧ membersOf[t][v] = membersOf[changeBefore[u]][v]
define wins(c: Server) = c.role = Candidate ∧ isQuorum(c.votes, c.config.members)

lemma Reports using Held, Terms, Primaries, Heartbeats:
  ∀ s ∈ Server, p ∈ Progress: inFlight(Report { progress: p } from s) → p.version ≤ s.held[p.configTerm]
lemma Informed using Reports, Held, Terms, Primaries:
  ∀ c, s ∈ Server: c.role = Primary ∧ s ∈ c.informed → c.config.version ≤ s.held[c.term]
lemma ChangesAreSmall using Primaries, ConfigsAreKnown, Versions, WinnerIsFirst:
  ∀ t ∈ Term, v ∈ Version: first[t] < v ∧ v ≤ latest[t] → differByOne(membersOf[t][v - 1], membersOf[t][v])
lemma LastChangesAreSmall using Primaries, ConfigsAreKnown:
  ∀ t ∈ Term: hasChanged(t) → differByOne(membersOf[t][latest[t] - 1], membersOf[t][latest[t]])
lemma ChangesHadQuorums using Informed, Primaries, ConfigsAreKnown, Held, Terms:
  ∀ t ∈ Term, v ∈ Version:
    t > 0 ∧ first[t] ≤ v ∧ v < latest[t] → isQuorum({ s for s in Server where s.held[t] ≥ v }, membersOf[t][v])
lemma Starts using WinnerIsFirst, Candidates, ConfigsAreKnown, Primaries, Terms, WinsOnce, Versions:
  ∀ u ∈ Term:
    isElected(u)
      → ∧ start[u] = primaryOf[u].value.offered[u]
        ∧ start[u].configTerm < u
        ∧ start[u].version = first[u] ∧ first[u] ≤ latest[start[u].configTerm]
lemma OldestStarts using WinnerIsFirst, Candidates, ConfigsAreKnown, Primaries, Terms:
  ∀ t ∈ Term:
    ∧ oldestAfter[t] > 0 → t < oldestAfter[t] ∧ isElected(oldestAfter[t]) ∧ start[oldestAfter[t]].configTerm ≤ t
    ∧ ∀ u ∈ Term: t < u ∧ isElected(u) → oldestAfter[t] > 0
lemma PrimariesAreCurrent using WinnerIsCurrent, WinnerIsFirst, ChangerIsCopied, ChangerIsNotSkipped, TermsAreCurrent,
    Candidates, Primaries, ConfigsAreKnown, Versions, NearestChanges, Terms:
  ∀ u ∈ Term: isElected(u) → isCurrent(u, first[u], u) ∧ changeBefore[u] ≤ start[u].configTerm
/// Until the next change, primaries copy the last version of term t, unless one has started from an older one.
lemma CopiedOrSkipped using WinnerIsFirst, OldestStarts, Starts, Candidates, Primaries, ConfigsAreKnown, Versions,
    NearestChanges, NoNearerChange, Terms:
  ∀ t, u ∈ Term:
    isElected(t) ∧ isElected(u) ∧ t < u ∧ changeBefore[u] ≤ t ∧ first[u] ≠ latest[t]
      → ageOf(start[oldestAfter[t]]) < (t, latest[t])

// These follow from the lemmas above, without induction.

lemma SameChangeBefore using NearestChanges, NoNearerChange, Versions:
  ∀ t, u ∈ Term: changeBefore[u] < t ∧ t < u → changeBefore[t] = changeBefore[u] ∧ latest[t] = first[t]
lemma TermsAreCurrent using SameChangeBefore, PrimariesAreCurrent:
  ∀ t, u ∈ Term: isElected(t) ∧ changeBefore[u] ≤ t ∧ t < u → isCurrent(t, latest[t], u)
lemma NoChangeBetween using NearestChanges, NoNearerChange:
  ∀ t ∈ Term: changeAfter[t] > 0 → hasChanged(changeAfter[t]) ∧ t < changeAfter[t] ∧ changeBefore[changeAfter[t]] ≤ t
/// So the majorities of these configurations intersect the one that elected the primary of term u.
lemma PrimariesStartNear using SameChangeBefore, PrimariesAreCurrent, LastChangesAreSmall, NearestChanges:
  ∀ t, u ∈ Term, v ∈ Version:
    isElected(u) ∧ changeBefore[u] ≤ t ∧ t < u ∧ first[t] ≤ v ∧ latest[t] - 1 ≤ v ∧ v ≤ latest[t]
      → differByOne(membersOf[t][v], membersOf[u][first[u]])
lemma ChangerIsNotSkipped using PrimariesStartNear, PrimariesHadQuorums, VotersConfigs, Starts, Informed, Primaries,
    ConfigsAreKnown, Versions:
  ∀ c ∈ Server, u ∈ Term:
    c.mayChange ∧ isElected(u) ∧ changeBefore[u] ≤ c.term ∧ c.term < u → (c.term, c.config.version) ≤ ageOf(start[u])
lemma ChangerIsCopied using ChangerIsNotSkipped, CopiedOrSkipped, OldestStarts, PrimariesAreCurrent, Primaries, Terms:
  ∀ c ∈ Server, u ∈ Term:
    c.mayChange ∧ isElected(u) ∧ changeBefore[u] ≤ c.term ∧ c.term < u → first[u] = c.config.version
/// Otherwise a voter would have the configuration from which a later change was made. Here and in the next lemma, a
/// variable names that version, so that the solver tries ChangesHadQuorums for it.
lemma WinnerMissedOneChange using ChangesHadQuorums, ChangesAreSmall, VotersConfigs, VotesCounted, Candidates,
    ConfigsAreKnown, Versions, Terms:
  ∀ c ∈ Server, next ∈ 1..MaxVersion+1: wins(c) ∧ next = c.config.version + 1 → latest[c.config.term] ≤ next
lemma WinnerMissedNoTerm using WinnerMissedOneChange, NoChangeBetween, PrimariesStartNear, ChangesHadQuorums,
    VotersConfigs, VotesCounted, Candidates, ConfigsAreKnown, Versions:
  ∀ c ∈ Server, t ∈ Term, v ∈ Number: wins(c) ∧ t = changeAfter[c.config.term] ∧ t > 0 ∧ v = first[t] → c.term ≤ t
lemma WinnerIsCurrent using WinnerMissedOneChange, WinnerMissedNoTerm, SameChangeBefore, PrimariesAreCurrent,
    ConfigsAreKnown, NearestChanges, NoNearerChange, Terms:
  ∀ c ∈ Server: wins(c) → isCurrent(c.config.term, c.config.version, c.term)
lemma WinnerIsFirst using WinnerIsCurrent, WinnerMissedOneChange, PrimariesStartNear, PrimariesHadQuorums, VotesCounted,
    WinsOnce, ConfigsAreKnown, Terms:
  ∀ c ∈ Server: wins(c) → latest[c.term] = 0

// ----------------------------------------------------------------------------------------------------------- logs

/// `entries` and the log of term t are the same up to index i.
define agreesWith(entries: Log, t: Term, i: Index) =
  i ≤ len(entries) ∧ i ≤ len(termLog[t]) ∧ ∀ j ∈ 1..i: entries[j] = termLog[t][j]
/// The first i entries are a copy of the log of term t, and include an entry of that term.
define comesFrom(entries: Log, i: Index, t: Term) =
  i > 0 → isElected(t) ∧ start[t].length < i ∧ agreesWith(entries, t, i)

lemma NoFutureEntries using SentLogs:
  ∀ s ∈ Server: lastTermOf(s.log) ≤ s.term ∧ (s.role = Candidate → lastTermOf(s.log) < s.term)
lemma PrimariesLogs using Primaries, WinnerIsFirst, Candidates, Terms:
  ∀ s ∈ Server:
    s.role = Primary → s.log = termLog[s.term] ∧ s.inherited = start[s.term].length ∧ s.inherited ≤ len(s.log)
step lemma TermLogsGrow using WinnerIsFirst, PrimariesLogs, Primaries:
  ∀ t ∈ Term:
    old(isElected(t))
      → ∧ isElected(t) ∧ start[t] = old(start[t]) ∧ len(old(termLog[t])) ≤ len(termLog[t])
        ∧ ∀ i ∈ 1..len(old(termLog[t])): termLog[t][i] = old(termLog[t][i])
lemma LogsHaveOrigins using TermLogsGrow, SentLogs, PrimariesLogs, Primaries, Terms:
  ∀ s ∈ Server: comesFrom(s.log, len(s.log), lastTermOf(s.log))
lemma SentLogs using TermLogsGrow, LogsHaveOrigins, NoFutureEntries, Primaries:
  ∀ c ∈ Config, l ∈ Log:
    inFlight(Heartbeat { config: c, log: l }) → lastTermOf(l) ≤ c.term ∧ comesFrom(l, len(l), lastTermOf(l))
lemma TermLogsHaveOrigins using TermLogsGrow, LogsHaveOrigins, NoFutureEntries, Candidates, Primaries, Terms:
  ∀ u ∈ Term:
    isElected(u)
      → ∧ start[u].lastTerm < u ∧ (start[u].length = 0 → start[u].lastTerm = 0)
        ∧ comesFrom(termLog[u], start[u].length, start[u].lastTerm)
lemma Stored using NoFutureEntries, SentLogs:
  ∀ s ∈ Server, t ∈ Term:
    ∧ t > lastTermOf(s.log) → s.stored[t] = 0
    ∧ t = lastTermOf(s.log) → s.stored[t] ≤ len(s.log) ∧ (t = s.term → s.stored[t] = len(s.log))
lemma VotersLogs using VotesOnce, VotesWereRequested, Requests, Stored:
  ∀ s, c ∈ Server, t, u ∈ Term:
    s.votedIn[u] = Some(c) ∧ t < u ∧ s.stored[t] > 0 → (t, s.stored[t]) ≤ (c.offered[u].lastTerm, c.offered[u].length)
lemma ReportedLogs using Stored, NoFutureEntries:
  ∀ s ∈ Server, p ∈ Progress:
    inFlight(Report { term: p.lastTerm, progress: p } from s) → p.length ≤ s.stored[p.lastTerm]
lemma Matched using ReportedLogs, Stored, NoFutureEntries: ∀ c, s ∈ Server: c.matched[s] ≤ s.stored[c.term]
lemma Commits using Primaries, PrimariesLogs, WinnerIsFirst, Terms:
  ∧ ∀ s ∈ Server: s.role ≠ Secondary → s.commitIndex = (if s.role = Primary then termCommit[s.term] else 0)
  ∧ ∀ t ∈ Term: termCommit[t] > 0 → isElected(t) ∧ termCommit[t] ≤ len(termLog[t])
/// A primary changes the members only after committing all that it has inherited.
lemma ChangersCommitted using Commits, Primaries, PrimariesLogs, WinnerIsFirst:
  ∀ t ∈ Term: t > 0 ∧ hasChanged(t) → start[t].length ≤ termCommit[t]
lemma CommitsHadQuorums using Commits, Matched, Stored, NoFutureEntries, Primaries, ConfigsAreKnown, WinnerIsFirst:
  ∀ t ∈ Term:
    termCommit[t] > 0
      → ∧ first[t] ≤ commitVersion[t] ∧ latest[t] - 1 ≤ commitVersion[t] ∧ commitVersion[t] ≤ latest[t]
        ∧ isQuorum({ s for s in Server where s.stored[t] ≥ termCommit[t] }, membersOf[t][commitVersion[t]])
lemma CommittedIsInTermLog using TermLogsGrow, Commits, PrimariesLogs:
  ∀ c ∈ committed: c.index ≤ termCommit[c.term] ∧ termLog[c.term][c.index] = c.entry

/// The primary of term u started with all that the primary of term t committed.
define inherits(u: Term, t: Term) = termCommit[t] ≤ start[u].length ∧ agreesWith(termLog[u], t, termCommit[t])
define lacking(t: Term) = { u for u in Term where t < u ∧ isElected(u) ∧ ¬inherits(u, t) }

lemma LaterLogsAreNewer using CommitsHadQuorums, PrimariesHadQuorums, VotersLogs, Starts, PrimariesStartNear, Versions,
    Commits:
  ∀ t, u ∈ Term:
    termCommit[t] > 0 ∧ isElected(u) ∧ changeBefore[u] ≤ t ∧ t < u
      → (t, termCommit[t]) ≤ (start[u].lastTerm, start[u].length)
/// A primary lacks an entry only if an earlier one does.
lemma LackIsInherited using LaterLogsAreNewer, TermLogsHaveOrigins, ChangersCommitted, NearestChanges, Commits:
  ∀ t, u ∈ Term: termCommit[t] > 0 → u ∉ lacking(t) ∨ changeBefore[u] ∈ lacking(t) ∨ start[u].lastTerm ∈ lacking(t)
/// An induction over the terms: the first primary that lacks an entry cannot exist.
lemma NoneLacks using LackIsInherited, TermLogsHaveOrigins, NearestChanges:
  ∀ t ∈ Term: termCommit[t] > 0 → lacking(t) = {} ∨ min(lacking(t)) ∉ lacking(t)

proof default { restart.total = any }
  proves OnePrimaryPerTerm using Primaries
  proves PrimaryHasCommitted using NoneLacks, CommittedIsInTermLog, PrimariesLogs, Primaries
  proves noModelError using Primaries, Terms

/// A search evaluates the lemmas too, which finds a false one faster than a proof does.
check default { restart.total = 0 } expect holds
