use "../raft.spec"

/// A proof of the five properties of Raft's figure 3, for any number of servers, terms and entries, and with any
/// crashes, loss and duplication. It adds three ghosts and no behaviour.
///
/// The argument has four parts. Each term has at most one leader. So each term has one log, and every log is made of
/// pieces of these. An entry that a majority stored in its own term reaches every later leader. So all servers apply
/// the same entries.
model RaftProof from Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.2 to §5.4, figure 3"

assume SingleSteps ≥ 0  // a negative value would take nextIndex out of its range

type Entries = Seq<Entry, MaxLog>

/// The log of the leader of each term, as it last was while that server led.
ghost termLog: Map<Term, Entries> = { t: [] for t in Term }
/// The greatest index that the leader of each term committed by counting replicas.
ghost termCommit: Map<Term, Index> = { t: 0 for t in Term }

/// The log has an entry of term t at index i.
define holds(entries: Entries, i: Int, t: Term) = i ≤ len(entries) ∧ entries[i].term = t

/// A log that has been compared with the leader's up to index i. It stays as it is while they agree. After a difference,
/// it is a prefix of the leader's.
define copied(own: Entries, source: Entries, i: Int) =
  if i = 0 ∨ holds(own, i, source[i].term) then own else source[1..i]

process Server {
  /// How much of each term's log this server stored during that term.
  ghost stored: Map<Term, Index> = { t: 0 for t in Term }

  after becomeLeader {
    termLog[currentTerm] := log
    stored[currentTerm] := lastLogIndex
  }

  after clientRequest {
    termLog[currentTerm] := log
    stored[currentTerm] := lastLogIndex
  }

  after on AppendEntries {
    if old(msg.term ≥ currentTerm ∧ msg.prevLogIndex ≤ lastLogIndex ∧ termAt(msg.prevLogIndex) = msg.prevLogTerm) {
      stored[currentTerm] := max(stored[currentTerm], msg.prevLogIndex + len(msg.entries))
    }
  }

  after recordCommitted { termCommit[currentTerm] := max(termCommit[currentTerm], index) }

  /// Rules 3 and 4 copy the leader's log, one entry at a time.
  loop invariant CopiesLeadersLog in on AppendEntries for i using SentFromTermLog, LogsHaveOrigins, TermLogsHaveOrigins:
    log = copied(old(log), termLog[currentTerm], msg.prevLogIndex + i - 1)

  /// If commitIndex has moved, it is at an entry of this term that a majority stores, and the ghosts record that.
  loop invariant CommitsOwnTerm in advanceCommitIndex for n:
    ∧ committed
        = {
            i: if old(commitIndex) < i ∧ i ≤ commitIndex ∧ old(committed)[i] = None
              then Some({ entry: log[i], term: currentTerm })
              else old(committed)[i]
            for i in Slot
          }
    ∧ termCommit
        = {
            t: if t = currentTerm ∧ old(commitIndex) < commitIndex
              then max(old(termCommit)[t], commitIndex)
              else old(termCommit)[t]
            for t in Term
          }
    ∧ old(commitIndex) ≤ commitIndex ∧ commitIndex < n
    ∧ old(commitIndex) < commitIndex → holds(log, commitIndex, currentTerm)
    ∧ old(commitIndex) < commitIndex → agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ commitIndex })
}

// -------------------------------------------------------------------------------------------------------- elections

/// s has a vote for c in term t that c may still count.
define backs(s: Server, t: Term, c: Server) =
  ∨ inFlight(RequestVoteResponse { term: t, voteGranted: True } from s to c)
  ∨ (c.role = Candidate ∧ c.currentTerm = t ∧ s ∈ c.votesGranted)
/// s has voted for c in term t, or has left that term.
define hasVoted(s: Server, t: Term, c: Server) = s.currentTerm > t ∨ (s.currentTerm = t ∧ s.votedFor = Some(c))
/// s has voted in term t, and no other server than c can have that vote.
define isTaken(s: Server, t: Term, c: Server) = hasVoted(s, t, c) ∧ ∀ d ∈ Server: backs(s, t, d) → d = c

lemma Backed: ∀ s, c ∈ Server, t ∈ Term: backs(s, t, c) → hasVoted(s, t, c)
/// A server has one vote in each term.
lemma OneBacked using Backed: ∀ s, c, d ∈ Server, t ∈ Term: backs(s, t, c) ∧ backs(s, t, d) → c = d
/// A leader keeps the votes of a majority for ever. Two majorities intersect, so a term has one leader.
lemma LeadersHadQuorums using Backed, OneBacked:
  ∀ t ∈ Term, c ∈ leaders[t]: isQuorum({ s for s in Server where isTaken(s, t, c) })
lemma LeadersAreRecorded: ∀ s ∈ Server: s.role = Leader → s ∈ leaders[s.currentTerm]
/// A server does not run again in a term that it has won.
lemma WinsOnce: ∀ t ∈ Term, c ∈ leaders[t]: c.currentTerm > t ∨ (c.currentTerm = t ∧ c.role ≠ Candidate)

// ----------------------------------------------------------------------------------------------------- log matching

/// `entries` and the log of term t are the same up to index i.
define agreesWith(entries: Entries, t: Term, i: Index) =
  i ≤ len(entries) ∧ i ≤ len(termLog[t]) ∧ ∀ j ∈ 1..i: entries[j] = termLog[t][j]

lemma NoLeaderNoLog using LeadersAreRecorded: ∀ t ∈ Term: len(termLog[t]) > 0 → leaders[t] ≠ {}
lemma LeaderHasTermLog using LeadersAreRecorded, ElectionSafety:
  ∀ s ∈ Server: s.role = Leader → s.log = termLog[s.currentTerm] ∧ s.stored[s.currentTerm] = len(s.log)
/// Only the one leader of a term writes its log, and it only appends.
step lemma TermLogsGrow using LeaderHasTermLog, NoLeaderNoLog, WinsOnce, ElectionSafety:
  ∀ t ∈ Term: len(old(termLog[t])) ≤ len(termLog[t]) ∧ ∀ i ∈ 1..len(old(termLog[t])): termLog[t][i] = old(termLog[t][i])
lemma StoredExists using TermLogsGrow, SentFromTermLog: ∀ s ∈ Server, t ∈ Term: s.stored[t] ≤ len(termLog[t])
lemma RepliesAreTrue using StoredExists, TermLogsGrow:
  ∀ s, c ∈ Server, t ∈ Term, i ∈ Index:
    inFlight(AppendEntriesResponse { term: t, success: True, matchIndex: i } from s to c) → i ≤ s.stored[t]
lemma MatchIsStored using RepliesAreTrue, StoredExists, TermLogsGrow:
  ∀ c, s ∈ Server: c.role = Leader → c.matchIndex[s] ≤ s.stored[c.currentTerm]
lemma NextIsInLog using MatchIsStored, StoredExists, LeaderHasTermLog:
  ∀ c, s ∈ Server: c.role = Leader → c.nextIndex[s] ≤ len(c.log) + 1
/// An AppendEntries carries a piece of its term's log.
lemma SentFromTermLog using TermLogsGrow, LeaderHasTermLog, LeadersAreRecorded, NextIsInLog:
  ∀ t, pt ∈ Term, p ∈ Index, es ∈ Entries:
    inFlight(AppendEntries { term: t, prevLogIndex: p, prevLogTerm: pt, entries: es })
      → ∧ leaders[t] ≠ {}
        ∧ p + len(es) ≤ len(termLog[t])
        ∧ p > 0 → termLog[t][p].term = pt
        ∧ ∀ j ∈ 1..len(es): es[j] = termLog[t][p + j]
/// Up to any entry, a log is the log of that entry's term.
lemma LogsHaveOrigins using TermLogsGrow, TermLogsHaveOrigins, LeaderHasTermLog, SentFromTermLog:
  ∀ s ∈ Server, i ∈ 1..len(s.log): agreesWith(s.log, s.log[i].term, i)
lemma TermLogsHaveOrigins using LogsHaveOrigins, TermLogsGrow:
  ∀ t ∈ Term, i ∈ 1..len(termLog[t]): agreesWith(termLog[t], termLog[t][i].term, i)

// ---------------------------------------------------------------------------------------------- leader completeness

/// During term t, s stored the entry that the leader of t created at index i.
define accepted(s: Server, t: Term, i: Slot) = i ≤ s.stored[t] ∧ holds(termLog[t], i, t)
/// A majority has left term t without storing index i, so the leader of t can never count a majority for it.
define isAbandoned(t: Term, i: Slot) = isQuorum({ s for s in Server where s.currentTerm > t ∧ s.stored[t] < i })

lemma NoFutureEntries using NoFutureTermEntries, SentFromTermLog:
  ∀ s ∈ Server, i ∈ 1..len(s.log): s.log[i].term ≤ s.currentTerm
lemma NoFutureTermEntries using NoFutureEntries: ∀ t ∈ Term, i ∈ 1..len(termLog[t]): termLog[t][i].term ≤ t
lemma RequestsDescribeLogs: ∀ c ∈ Server, t, lt ∈ Term, li ∈ Index:
  inFlight(RequestVote { term: t, lastLogIndex: li, lastLogTerm: lt } from c)
    → t ≤ c.currentTerm ∧ (c.role = Candidate ∧ c.currentTerm = t → li = c.lastLogIndex ∧ lt = c.lastLogTerm)
lemma VotesWereRequested using RequestsDescribeLogs:
  ∀ s, c ∈ Server, t ∈ Term:
    inFlight(RequestVoteResponse { term: t, voteGranted: True } from s to c) → t ≤ c.currentTerm
/// An entry that is not abandoned stays with the servers that accepted it.
lemma AcceptorsKeep using TermLogsGrow, StoredExists, LeaderHasTermLog, SentFromTermLog, NoFutureEntries,
    LeadersInherit, LogsHaveOrigins, TermLogsHaveOrigins:
  ∀ s ∈ Server, t ∈ Term, i ∈ Slot: accepted(s, t, i) → holds(s.log, i, t) ∨ isAbandoned(t, i)
/// It passes to the candidates that they vote for.
lemma CandidatesInherit using TermLogsGrow, StoredExists, Backed, VotesWereRequested, AcceptorsKeep,
    RequestsDescribeLogs, UpToDateInherit:
  ∀ s, c ∈ Server, t ∈ Term, i ∈ Slot:
    c.role = Candidate ∧ backs(s, c.currentTerm, c) ∧ t < c.currentTerm ∧ accepted(s, t, i)
      → holds(c.log, i, t) ∨ isAbandoned(t, i)
/// So it passes to every later leader: if none of its voters accepted the entry, they have abandoned it.
lemma LeadersInherit using TermLogsGrow, StoredExists, Backed, CandidatesInherit, LeadersHadQuorums, LeaderHasTermLog:
  ∀ t, u ∈ Term, i ∈ Slot:
    t < u ∧ leaders[u] ≠ {} ∧ holds(termLog[t], i, t) → holds(termLog[u], i, t) ∨ isAbandoned(t, i)
/// §5.4.1: a log that is at least as up to date as another has all of its entries that are not abandoned.
lemma UpToDateInherit using LeadersInherit, NoLeaderNoLog, LogsHaveOrigins, NoFutureTermEntries, TermLogsHaveOrigins:
  ∀ s, c ∈ Server, t ∈ Term, i ∈ Slot:
    holds(s.log, i, t) ∧ (c.lastLogTerm > s.lastLogTerm ∨ (c.lastLogTerm = s.lastLogTerm ∧ len(c.log) ≥ len(s.log)))
      → holds(c.log, i, t) ∨ isAbandoned(t, i)
/// §5.4.2: a majority stored each committed entry in its own term, so it is never abandoned. Figure 8 breaks this.
lemma CommitsHadQuorums using TermLogsGrow, StoredExists, LeaderHasTermLog, MatchIsStored, RepliesAreTrue:
  ∀ t ∈ Term:
    termCommit[t] > 0
      → holds(termLog[t], termCommit[t], t) ∧ isQuorum({ s for s in Server where s.stored[t] ≥ termCommit[t] })
lemma LaterLogsHaveCommits using CommitsHadQuorums, LeadersInherit, TermLogsHaveOrigins:
  ∀ t, u ∈ Term: t ≤ u ∧ leaders[u] ≠ {} → agreesWith(termLog[u], t, termCommit[t])
lemma CommittedIsInTermLog using TermLogsGrow, CommitsHadQuorums, LeaderHasTermLog:
  ∀ i ∈ Slot: match committed[i] {
    None: True,
    Some(c): i ≤ termCommit[c.term] ∧ termLog[c.term][i] = c.entry
  }

// --------------------------------------------------------------------------------------------- state machine safety

/// Up to its commitIndex, a server's log is what the leader of some term committed.
lemma CommitIndexIsCommitted using TermLogsGrow, LeaderHasTermLog, SentCommitIsCommitted, SentFromTermLog,
    LaterLogsHaveCommits, LogsHaveOrigins, TermLogsHaveOrigins:
  ∀ s ∈ Server:
    s.commitIndex > 0
      → ∃ t ∈ Term: t ≤ s.currentTerm ∧ s.commitIndex ≤ termCommit[t] ∧ agreesWith(s.log, t, s.commitIndex)
lemma SentCommitIsCommitted using CommitIndexIsCommitted:
  ∀ u ∈ Term, i ∈ Slot: inFlight(AppendEntries { term: u, leaderCommit: i }) → ∃ t ∈ Term: t ≤ u ∧ i ≤ termCommit[t]
lemma AppliedIsCommitted using TermLogsGrow, CommitIndexIsCommitted, CommitsHadQuorums:
  ∀ s ∈ Server, i ∈ Slot: s.applied[i] ≠ None → ∃ t ∈ Term: i ≤ termCommit[t] ∧ s.applied[i] = Some(termLog[t][i])
lemma AppliesOnlyCommitted: ∀ s ∈ Server: s.lastApplied ≤ s.commitIndex

proof default { restart.total = any, crash.total = any, crash.atOnce = any, duplication.total = any }
  proves ElectionSafety using Backed, OneBacked, LeadersHadQuorums, LeadersAreRecorded
  proves LeaderAppendOnly
  proves LogMatching using LogsHaveOrigins
  proves LeaderCompleteness using CommittedIsInTermLog, LaterLogsHaveCommits, LeaderHasTermLog, LeadersAreRecorded
  proves StateMachineSafety using AppliedIsCommitted, LaterLogsHaveCommits, NoLeaderNoLog, CommitsHadQuorums
  proves AppliedInOrder using AppliesOnlyCommitted, CommitIndexIsCommitted, LaterLogsHaveCommits, TermLogsGrow,
    CommitsHadQuorums, NoLeaderNoLog
  proves noModelError using CommitIndexIsCommitted, CommitsHadQuorums, CommittedIsInTermLog, LeaderHasTermLog,
    NextIsInLog, MatchIsStored, RepliesAreTrue, StoredExists, SentFromTermLog

/// A search evaluates the lemmas too, which finds a false one faster than a proof does.
check default { restart.total = 0, loss.total = 0 } expect holds
