use "../spec/consensus.spec"
use "../spec/system.spec"
use "../spec/faults.spec"
use "replicated-log.spec"

/// Raft without membership changes or snapshots. Names, rules and section numbers follow Ongaro and Ousterhout, "In
/// Search of an Understandable Consensus Algorithm" (2014), whose figure 2 summarizes the algorithm.
///
/// The model has no timers: an election may start, and a message may be resent, at any time. It also omits replies to
/// clients. The state machine is represented by `applied`, which records the entry applied at each index.
model Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5, figures 2 and 3"
  cites "分布式系统深度分析", "Raft算法"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

param Servers = 3
assume Servers > 1  // a candidate counts its votes only when it receives a response
param MaxTerm = 2
param MaxLog = 1
param Values = 1
/// The maximum number of elections. This bounds the search; the protocol has no such limit.
param MaxElections = 2
/// The maximum number of messages in flight.
param InFlight = 1
/// Whether a leader also sends AppendEntries when it has no entries to replicate and no applied entries to announce as
/// committed. The model has no election timers to reset, so it does not need these heartbeats.
param Heartbeats = False
/// Whether a leader applies all committed entries before it sends again. This only reduces the number of states.
param Prompt = False
/// Whether clients submit each value at most once. This too only reduces the number of states.
param AskOnce = False
/// The number of entries in one batch. A leader sends a longer suffix of its log either whole or in batches.
param BatchSize = 64
/// The number of rejected entries beyond which a leader may double its distance from the end of its log.
param SingleSteps = 16
assume BatchSize ≥ 1

type Term = 0..MaxTerm
type Index = 0..MaxLog  // 0 is the position before the first entry
type Slot = 1..MaxLog
type Value = symmetric v[1..Values]
type Entry = { term: Term, value: Value }
/// The state that survives a crash.
type Stored = { currentTerm: Term, votedFor: Option<Server>, log: Seq<Entry, MaxLog> }
type Role = Follower | Candidate | Leader

message RequestVote { term: Term, lastLogIndex: Index, lastLogTerm: Term }
message RequestVoteResponse { term: Term, voteGranted: Bool }
message AppendEntries {
  term: Term,
  prevLogIndex: Index,
  prevLogTerm: Term,
  entries: Seq<Entry, MaxLog>,
  leaderCommit: Index
}
message AppendEntriesResponse { term: Term, success: Bool, matchIndex: Index }

network unordered capacity InFlight overflow block

state elections: 0..MaxElections = 0
state asked: Set<Value> = {}

process Server as s[1..Servers] {
  // Persistent state (figure 2), updated on stable storage before the server responds.
  durable currentTerm: Term = 0
  durable votedFor: Option<Server> = None
  durable log: Seq<Entry, MaxLog> = []

  // Volatile state on all servers.
  volatile role: Role = Follower
  volatile commitIndex: Index = 0
  volatile lastApplied: Index = 0  // the state machine is in memory, and is rebuilt from the log after a restart

  // Volatile state on candidates and leaders, reset on all other servers.
  volatile votesGranted: Set<Server> = {}
  volatile nextIndex: Map<Server, 1..MaxLog+1> = { p: 1 for p in Server }
  volatile matchIndex: Map<Server, Index> = { p: 0 for p in Server }

  /// The entry most recently applied at each index. This history survives restarts.
  ghost applied: Map<Slot, Option<Entry>> = { i: None for i in Slot }

  define lastLogIndex = len(log)
  define termAt(index: Index) = if index = 0 then 0 else log[index].term
  define lastLogTerm = termAt(lastLogIndex)

  /// The cluster's members and its quorum rule. `raft-membership.spec` overrides both.
  define members = Server
  define agrees(servers: Set<Server>) = isQuorum(servers)

  // ---------------------------------------------------------------------------------------- §5.2 leader election

  /// §5.2: a follower that hears from no leader, or a candidate whose election times out, starts a new election.
  action timeout when role ≠ Leader bound currentTerm < MaxTerm ∧ elections < MaxElections {
    elections += 1
    currentTerm += 1
    role := Candidate
    votedFor := Some(self)
    votesGranted := {self}
  }

  /// §5.2: a candidate requests a vote from each peer, and retries until the vote is granted.
  action requestVote(peer in Server) when role = Candidate ∧ peer ∈ members ∖ votesGranted {
    send RequestVote { term: currentTerm, lastLogIndex, lastLogTerm } to peer
  }

  /// §5.2, §5.4.1: a server grants one vote per term, first come first served, and only if the candidate's log is up to date.
  on RequestVote from candidate {
    if msg.term > currentTerm { stepDown(msg.term) }
    let upToDate = msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)
    let grant = msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate
    if grant { votedFor := Some(candidate) }
    reply RequestVoteResponse { term: currentTerm, voteGranted: grant }
  }

  /// §5.2: a candidate with votes from a majority becomes leader.
  on RequestVoteResponse from voter {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Candidate ∧ msg.term = currentTerm ∧ msg.voteGranted {
      insert voter into votesGranted
      if agrees(votesGranted) { becomeLeader() }
    }
  }

  procedure becomeLeader() {
    role := Leader
    votesGranted := {}
    nextIndex := { p: lastLogIndex + 1 for p in Server }
    matchIndex := { p: 0 for p in Server }
    insert self into leaders[currentTerm]
  }

  /// §5.1: a server that sees a higher term adopts it and becomes a follower.
  procedure stepDown(newTerm: Term) {
    currentTerm := newTerm
    votedFor := None
    becomeFollower()
  }

  procedure becomeFollower() {
    role := Follower
    votesGranted := {}
    nextIndex := { p: 1 for p in Server }
    matchIndex := { p: 0 for p in Server }
  }

  // -------------------------------------------------------------------------------------- §5.3 log replication

  /// §5.3: the leader appends a client's command to its log.
  action clientRequest(value in Value) when role = Leader bound lastLogIndex < MaxLog ∧ (AskOnce → value ∉ asked) {
    if AskOnce { insert value into asked }
    append { term: currentTerm, value: value } to log
    insert { term: currentTerm, value: value } into proposed
  }

  /// §5.3: the leader sends the entries from nextIndex onwards, along with commitIndex. With no entries, this is a heartbeat.
  action appendEntries(follower in Server)
      when role = Leader
        ∧ follower ∈ members ∖ {self}
        ∧ (matchIndex[follower] < lastLogIndex ∨ lastApplied > 0 ∨ Heartbeats)
        ∧ (lastApplied = commitIndex ∨ ¬Prompt) {
    let prevLogIndex = nextIndex[follower] - 1
    // A long suffix of the log may be sent in batches.
    if lastLogIndex - prevLogIndex > BatchSize {
      pick lastSent in {prevLogIndex + BatchSize, lastLogIndex}
      let entries = log[nextIndex[follower]..lastSent]
      let prevLogTerm = termAt(prevLogIndex)
      send AppendEntries {
        term: currentTerm,
        prevLogIndex,
        prevLogTerm,
        entries,
        leaderCommit: commitIndex
      } to follower
      return
    }
    send AppendEntries {
      term: currentTerm,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: log[nextIndex[follower]..lastLogIndex],
      leaderCommit: commitIndex
    } to follower
  }

  /// §5.3 and figure 2: receiver implementation, rules 1 to 5.
  on AppendEntries from leader {
    if msg.term > currentTerm { stepDown(msg.term) }
    if msg.term < currentTerm {
      reply AppendEntriesResponse { term: currentTerm, success: False, matchIndex: 0 }  // rule 1
    } else {
      becomeFollower()  // §5.2: a candidate recognizes the leader of its term
      if msg.prevLogIndex > lastLogIndex ∨ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm {
        reply AppendEntriesResponse { term: currentTerm, success: False, matchIndex: 0 }  // rule 2
      } else {
        for i in 1..len(msg.entries) {
          let index = msg.prevLogIndex + i
          if index ≤ lastLogIndex ∧ log[index].term ≠ msg.entries[i].term { log := log[1..index-1] }  // rule 3
          if index > lastLogIndex { append msg.entries[i] to log }  // rule 4
        }
        let lastNewIndex = msg.prevLogIndex + len(msg.entries)
        commitUpTo(min(msg.leaderCommit, lastNewIndex))  // rule 5
        reply AppendEntriesResponse { term: currentTerm, success: True, matchIndex: lastNewIndex }
      }
    }
  }

  /// §5.3: on success the leader updates matchIndex and nextIndex. On failure it decrements nextIndex and retries.
  on AppendEntriesResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm {
      if msg.success {
        matchIndex[follower] := max(matchIndex[follower], msg.matchIndex)
        nextIndex[follower] := matchIndex[follower] + 1
        advanceCommitIndex()
      } else {
        // If the follower lacks many entries, the leader may double its distance from the end of the log.
        if lastLogIndex - nextIndex[follower] ≥ SingleSteps {
          pick skipped in {0, lastLogIndex - nextIndex[follower]}
          nextIndex[follower] := max(1, nextIndex[follower] - skipped)
        }
        nextIndex[follower] := max(1, nextIndex[follower] - 1)
      }
    }
  }

  // ------------------------------------------------------------------------------- §5.3 and §5.4.2 commit and apply

  /// §5.4.2: an entry from the current term is committed once a majority stores it. Earlier entries are committed with it.
  procedure advanceCommitIndex() {
    for n in commitIndex+1..lastLogIndex {
      if log[n].term = currentTerm ∧ agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ n }) {
        recordCommitted(n)
        commitUpTo(n)
      }
    }
  }

  procedure commitUpTo(index: Index) { commitIndex := max(commitIndex, index) }

  /// §5.3 and figure 2, rules for all servers: apply committed entries in log order.
  action apply when commitIndex > lastApplied {
    lastApplied += 1
    applied[lastApplied] := Some(log[lastApplied])
  }

  /// Records the newly committed entries up to `index` for the properties, with the term in which each was first
  /// committed. Entries up to commitIndex were already recorded by the leader that committed them.
  procedure recordCommitted(index: Index) {
    for i in commitIndex+1..index {
      committed[i] := if committed[i] = None then Some({ entry: log[i], term: currentTerm }) else committed[i]
    }
  }
}

// ----------------------------------------------------------------------------------------------------------- faults

/// A restart loses volatile state and keeps durable state. A crashed server is indistinguishable from a slow one, so
/// modelling the crash and the recovery as one step (`restart`) loses little and saves many states.
fault restart { total: 1 }
/// A crash and a recovery as separate steps, between which the server is down.
fault crash { atOnce: 1, total: 0 }
fault loss
/// Duplication is off by default. It is declared so that implementation logs may contain duplicates and checks can enable it.
fault duplication { total: 0 }

// ------------------------------------------------------------------------------------------- §5.2 to §5.4, figure 3

/// The servers that have been leader in each term.
ghost leaders: Map<Term, Set<Server>> = { t: {} for t in Term }
/// The entry committed at each index, and the term in which it was committed.
ghost committed: Map<Slot, Option<{ entry: Entry, term: Term }>> = { i: None for i in Slot }
/// Every entry that a leader has created for a client request.
ghost proposed: Set<Entry> = {}

/// §5.2: at most one leader is elected in a term. This counts former leaders and any server that currently acts as leader.
invariant ElectionSafety cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.2, figure 3": ∀ t ∈ Term:
  len(leaders[t] ∪ { s for s in Server where s.role = Leader ∧ s.currentTerm = t }) ≤ 1

/// §5.3: a leader never overwrites or deletes entries in its log; it only appends.
step invariant LeaderAppendOnly cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 3": ∀ s ∈ Server:
  old(s.role) = Leader ∧ s.role = Leader → s.log[1..len(old(s.log))] = old(s.log)

/// §5.3: if two logs have an entry with the same index and term, they are identical up to that index.
invariant LogMatching cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 3": ∀ a, b ∈ Server, i ∈ Slot:
  i ≤ len(a.log) ∧ i ≤ len(b.log) → (a.log[i].term = b.log[i].term → a.log[1..i] = b.log[1..i])

/// §5.4: an entry committed in a term is in the log of the leader of every later term.
invariant LeaderCompleteness cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.4, figure 3": ∀ s ∈ Server:
  s.role = Leader
    → ∀ i ∈ Slot: match committed[i] {
        None: True,
        Some(c): s.currentTerm > c.term → i ≤ len(s.log) ∧ s.log[i] = c.entry
      }

/// §5.4.3: no two servers ever apply different entries at the same index.
invariant StateMachineSafety cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.4.3, figure 3": ∀ a, b ∈ Server, i ∈ Slot:
  a.applied[i] ≠ None ∧ b.applied[i] ≠ None → a.applied[i] = b.applied[i]

/// §5.3: a server applies only committed entries, in log order and without gaps.
invariant AppliedInOrder cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 2": ∀ s ∈ Server, i ∈ Slot:
  (s.applied[i] ≠ None → ∀ j ∈ 1..i: s.applied[j] ≠ None)
  ∧ (i ≤ s.lastApplied → i ≤ s.commitIndex ∧ i ≤ len(s.log) ∧ s.applied[i] = Some(s.log[i]))

/// Each log index is a separate instance of consensus, on the whole entry (term and value).
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Entry,
  proposed = proposed,
  decided = { s: s.applied[i] for s in Server },
  correct = Server
}
  except Termination because "elections can fail indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds their number"

/// The crash fault model: stable storage is unchanged while a server is down, and a crashed server is not a leader.
satisfies Faults with {
  Node = Server,
  Memory = Stored,
  crashed = { s for s in Server where ¬up(s) },
  byzantine = {},
  correct = { s for s in Server where up(s) },
  memory = { s: { currentTerm: s.currentTerm, votedFor: s.votedFor, log: s.log } for s in Server }
}
satisfies Services with {
  Node = Server,
  serving = { s for s in Server where s.role = Leader },
  failed = { s for s in Server where ¬up(s) }
}

/// §2: together the servers implement a single reliable state machine, whose log is the sequence of committed entries.
refines ReplicatedLog with {
  log = [committed[i].value.entry.value for i in Slot where committed[i] ≠ None],
  Server.executed = [applied[i].value.value for i in Slot where applied[i] ≠ None]
}

reachable LeaderElected: ∃ s ∈ Server: s.role = Leader
reachable EntryCommitted: ∃ s ∈ Server: s.role = Leader ∧ s.commitIndex > 0
reachable EveryoneApplied: ∀ s ∈ Server: s.lastApplied = MaxLog
/// §5.3: a leader's nextIndex for a follower has moved past the first entry.
reachable FollowerCaughtUp: ∃ s, p ∈ Server: s.role = Leader ∧ p ≠ s ∧ s.nextIndex[p] > 1
reachable SecondLeader: min(MaxTerm, MaxElections) ≥ 2 → leaders[1] ≠ {} ∧ leaders[2] ≠ {}

// -------------------------------------------------------------------------------------------------------- scenarios

/// §5.2, §5.3: a server is elected, a client's command is replicated to a majority, committed, and applied.
run electsReplicatesAndCommits {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  expect s2.votedFor = Some(s1)
  deliver RequestVoteResponse from s2 to s1
  expect s1.role = Leader

  s1.clientRequest(v1)
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  expect s2.log = s1.log ∧ s1.commitIndex = 0
  deliver AppendEntriesResponse from s2 to s1
  expect s1.commitIndex = 1 ∧ s2.commitIndex = 0
  s1.apply
  expect s1.applied[1] = Some({ term: 1, value: v1 }) ∧ s2.applied[1] = None

  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  expect s2.commitIndex = 1 ∧ s2.lastApplied = 0
  s2.apply
  expect s2.applied[1] = Some({ term: 1, value: v1 })
}

/// §5.2: two candidates run in the same term. The third server grants its single vote to the first that asks.
run oneVoteATerm {
  s1.timeout; s2.timeout
  s1.requestVote(s3)
  deliver RequestVote from s1 to s3
  deliver RequestVoteResponse { voteGranted: True } from s3 to s1
  s2.requestVote(s3)
  deliver RequestVote from s2 to s3
  deliver RequestVoteResponse { voteGranted: False } from s3 to s2
  expect s1.role = Leader ∧ s2.role = Candidate
}

/// §5.2: votedFor is on stable storage, so a server that restarts does not vote twice in one term.
run voteSurvivesRestart {
  s1.timeout; s2.timeout
  s1.requestVote(s3)
  deliver RequestVote from s1 to s3
  deliver RequestVoteResponse from s3 to s1
  restart s3
  expect s3.votedFor = Some(s1) ∧ s3.currentTerm = 1
  s2.requestVote(s3)
  deliver RequestVote from s2 to s3
  deliver RequestVoteResponse { voteGranted: False } from s3 to s2
}

/// §5.3: the log survives a restart but the state machine does not. The server rebuilds it from the log once the leader
/// has sent the commit index again.
run stateMachineIsBuiltAgain {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  s1.clientRequest(v1)
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  s1.apply
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  s2.apply

  restart s2
  expect s2.log = s1.log ∧ s2.commitIndex = 0 ∧ s2.lastApplied = 0
  expect disabled s2.apply
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  s2.apply
  expect s2.lastApplied = 1 ∧ s2.applied = s1.applied
}

/// §5.3: a message is lost, and the leader resends it.
run sentAgain {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  s1.clientRequest(v1)
  s1.appendEntries(s3)
  lose AppendEntries from s1 to s3
  expect s3.log = []
  s1.appendEntries(s3)
  deliver AppendEntries from s1 to s3
  expect s3.log = s1.log
}

/// §5.3: an uncommitted entry may be overwritten. The old leader hears from the new leader and adopts its log.
run newLeaderReplacesWhatWasNotCommitted {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  s1.clientRequest(v1)

  s2.timeout
  s2.requestVote(s3)
  deliver RequestVote from s2 to s3
  deliver RequestVoteResponse from s3 to s2
  s2.clientRequest(v1)
  expect s1.role = Leader ∧ s2.role = Leader ∧ s1.currentTerm < s2.currentTerm

  s2.appendEntries(s1)
  deliver AppendEntries from s2 to s1
  expect s1.role = Follower ∧ s1.log = [{ term: 2, value: v1 }]
}

/// §5.4.1: a server that has a committed entry does not vote for a candidate that lacks it.
run onlyTheUpToDateAreElected {
  s1.timeout
  s1.requestVote(s3)
  deliver RequestVote from s1 to s3
  deliver RequestVoteResponse from s3 to s1
  s1.clientRequest(v1)
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  expect s1.commitIndex = 1

  s3.timeout
  s3.requestVote(s2)
  deliver RequestVote from s3 to s2
  expect s2.currentTerm = 2 ∧ s2.votedFor = None
  deliver RequestVoteResponse { voteGranted: False } from s2 to s3
}

/// §5.1: a leader ignores an acknowledgement from an earlier term, because either log may have been overwritten since.
/// With five servers, counting it can lose a committed entry.
run staleAcknowledgement {
  s1.timeout; s1.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse
  s1.clientRequest(v1)
  s1.appendEntries(s2); deliver AppendEntries
  restart s1
  s1.timeout; s1.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  expect s1.role = Leader ∧ s1.currentTerm = 2
  deliver AppendEntriesResponse { term: 1, success: True } from s2 to s1
  expect s1.matchIndex[s2] = 0
}

check default { InFlight = 2 } expect holds
/// Longer logs without restarts: followers can lack several entries, and logs can differ in more than one entry.
check logs { MaxLog = 2, restart.total = 0 } expect holds
/// A server crashes and stays down for a while.
check crashes { restart.total = 0, crash.total = 1 } expect holds
/// Two values and heartbeats.
check values { Values = 2, Heartbeats = True, restart.total = 0 } expect holds
/// Four terms, which covers votes from old terms and the commitment of entries from earlier terms (figure 8).
check terms { MaxTerm = 4, MaxElections = 4, restart.total = 0, loss.total = 0 } expect holds
/// With two servers, each needs the other's vote, so a former leader must vote for its successor.
check two { Servers = 2, restart.total = 0, loss.total = 0 } expect holds
/// With five servers, one vote besides the candidate's own is not yet a majority.
check five { Servers = 5, MaxElections = 3, restart.total = 0, loss.total = 0 } checks ElectionSafety expect holds
/// Messages can be reordered. A delayed AppendEntries must not undo a later one.
check reordered { MaxLog = 2, MaxElections = 1, InFlight = 2, restart.total = 0, loss.total = 0 }
  checks LogMatching, LeaderCompleteness, StateMachineSafety, AppliedInOrder
  expect holds
/// Three terms, two entries, two values, one crash and unlimited message loss. Use the compiled engine for this check.
check deep {
  MaxTerm = 3,
  MaxLog = 2,
  Values = 2,
  MaxElections = 3,
  InFlight = 1,
  Prompt = True,
  AskOnce = True,
  restart.total = 0,
  crash.total = 1
}
  expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { } expect holds
/// With four servers, half of the votes are not a majority.
check four { Servers = 4, MaxTerm = 1, restart.total = 0, loss.total = 0 } checks ElectionSafety expect holds
/// With five servers, an entry that only the leader and one follower store is not yet committed.
check fiveCommit { Servers = 5, restart.total = 0, loss.total = 0 } checks LeaderCompleteness expect holds
/// A leader sends batches of one entry, and doubles its distance from the end of its log as early as it can.
check batches { Servers = 2, MaxLog = 3, BatchSize = 1, SingleSteps = 1, restart.total = 0, loss.total = 0 }
  expect holds
