use "../spec/consensus.spec"
use "../spec/system.spec"
use "../spec/faults.spec"
use "replicated-log.spec"

/// Raft without changes of membership and without snapshots. Names, rules and section numbers are the paper's
/// (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014; figure 2 is its summary).
///
/// What is left out: clocks (an election may start at any moment), retries (a message can be sent again at any time), and
/// the client's reply. The state machine itself is what `applied` remembers of it: which entry it was given at each index.
model Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5, figures 2 and 3"
  cites "分布式系统深度分析", "Raft算法"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

param Servers = 3
assume Servers > 1  // a candidate hears of the majority that it has by a reply
param MaxTerm = 2
param MaxLog = 1
param Values = 1
/// How many elections may start. The protocol knows no such number: it bounds what is explored.
param MaxElections = 2
/// How many messages may be on their way at the same time.
param InFlight = 1
/// Whether a leader sends AppendEntries also when it has nothing to say: no entries, and nothing applied that others may
/// not know to be committed. There are no clocks here that must be kept quiet.
param Heartbeats = False
/// Whether a leader applies what is committed before it sends again. It need not; in large configurations it saves states.
param Prompt = False
/// Whether clients ask for each value once only. They need not; this saves states too.
param AskOnce = False

type Term = 0..MaxTerm
type Index = 0..MaxLog  // 0 stands before the first entry
type Slot = 1..MaxLog
type Value = symmetric v[1..Values]
type Entry = { term: Term, value: Value }
/// What survives a crash.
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
  // Persistent state (figure 2): updated on stable storage before the server answers.
  durable currentTerm: Term = 0
  durable votedFor: Option<Server> = None
  durable log: Seq<Entry, MaxLog> = []

  // Volatile state on all servers.
  volatile role: Role = Follower
  volatile commitIndex: Index = 0
  volatile lastApplied: Index = 0  // a state machine in memory: after a failure it is built again from the log

  // Volatile state of a candidate and of a leader; empty on everybody else.
  volatile votesGranted: Set<Server> = {}
  volatile nextIndex: Map<Server, 1..MaxLog+1> = { p: 1 for p in Server }
  volatile matchIndex: Map<Server, Index> = { p: 0 for p in Server }

  /// The entry that this server's state machine was given at each index, last time that it was: also before a failure.
  ghost applied: Map<Slot, Option<Entry>> = { i: None for i in Slot }

  define lastLogIndex = len(log)
  define termAt(index: Index) = if index = 0 then 0 else log[index].term
  define lastLogTerm = termAt(lastLogIndex)

  /// Who belongs to the cluster, and which of them are enough to decide; `raft-membership.spec` changes both.
  define members = Server
  define agrees(servers: Set<Server>) = isQuorum(servers)

  // ---------------------------------------------------------------------------------------- §5.2 leader election

  /// §5.2: a follower that hears from no leader, or a candidate whose election came to nothing, starts an election.
  action timeout when role ≠ Leader bound currentTerm < MaxTerm ∧ elections < MaxElections {
    elections += 1
    currentTerm += 1
    role := Candidate
    votedFor := Some(self)
    votesGranted := {self}
  }

  /// §5.2: a candidate asks the others for their votes, and again while it has not got them.
  action requestVote(peer in Server) when role = Candidate ∧ peer ∈ members ∖ votesGranted {
    send RequestVote { term: currentTerm, lastLogIndex, lastLogTerm } to peer
  }

  /// §5.2 and §5.4.1: one vote a term, first come first served, and only for a log that is at least as up-to-date.
  on RequestVote from candidate {
    if msg.term > currentTerm { stepDown(msg.term) }
    let upToDate = msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)
    let grant = msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate
    if grant { votedFor := Some(candidate) }
    reply RequestVoteResponse { term: currentTerm, voteGranted: grant }
  }

  /// §5.2: votes from a majority make a leader.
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

  /// §5.1: whoever sees a newer term takes it over and becomes a follower.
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

  /// §5.3: a client's command becomes an entry of the leader's log.
  action clientRequest(value in Value) when role = Leader bound lastLogIndex < MaxLog ∧ value ∉ asked {
    if AskOnce { insert value into asked }
    append { term: currentTerm, value: value } to log
    insert { term: currentTerm, value: value } into proposed
  }

  /// §5.3: the leader sends what follows nextIndex, and commitIndex with it; without entries this is a heartbeat.
  action appendEntries(follower in Server)
      when role = Leader
        ∧ follower ∈ members ∖ {self}
        ∧ (matchIndex[follower] < lastLogIndex ∨ lastApplied > 0 ∨ Heartbeats)
        ∧ (lastApplied = commitIndex ∨ ¬Prompt) {
    let prevLogIndex = nextIndex[follower] - 1
    send AppendEntries {
      term: currentTerm,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: log[nextIndex[follower]..lastLogIndex],
      leaderCommit: commitIndex
    } to follower
  }

  /// §5.3 and figure 2, the receiver's rules 1 to 5.
  on AppendEntries from leader {
    if msg.term > currentTerm { stepDown(msg.term) }
    if msg.term < currentTerm {
      reply AppendEntriesResponse { term: currentTerm, success: False, matchIndex: 0 }  // rule 1
    } else {
      becomeFollower()  // §5.2: it lost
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

  /// §5.3: a success says how far the follower's log matches; after a failure the leader tries one entry earlier.
  on AppendEntriesResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm {
      if msg.success {
        matchIndex[follower] := max(matchIndex[follower], msg.matchIndex)
        nextIndex[follower] := matchIndex[follower] + 1
        advanceCommitIndex()
      } else {
        nextIndex[follower] := max(1, nextIndex[follower] - 1)
      }
    }
  }

  // ------------------------------------------------------------------------------- §5.3 and §5.4.2 commit and apply

  /// §5.4.2: an entry is committed once a majority stores it, if it is of the current term; older ones are with it.
  procedure advanceCommitIndex() {
    for n in commitIndex+1..lastLogIndex {
      if log[n].term = currentTerm ∧ agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ n }) {
        recordCommitted(n)
        commitUpTo(n)
      }
    }
  }

  procedure commitUpTo(index: Index) { commitIndex := max(commitIndex, index) }

  /// §5.3 and figure 2, rules for all servers: what is committed is applied, one entry after the other.
  action apply when commitIndex > lastApplied {
    lastApplied += 1
    applied[lastApplied] := Some(log[lastApplied])
  }

  /// For the properties: what the leader commits up to `index`, and in which term it was committed first. What its
  /// commitIndex covers was recorded by whoever committed it.
  procedure recordCommitted(index: Index) {
    for i in commitIndex+1..index {
      committed[i] := if committed[i] = None then Some({ entry: log[i], term: currentTerm }) else committed[i]
    }
  }
}

// ----------------------------------------------------------------------------------------------------------- faults

/// A server fails and comes back: what is volatile is gone, what is durable is still there. Nobody can tell a server that is
/// down from one that is slow, so failing and coming back in one step (`restart`) loses little and saves many states.
fault restart { total: 1 }
/// The same in two steps: in between, the server is down.
fault crash { atOnce: 1, total: 0 }
fault loss
/// Each message may also arrive twice: in logs of the implementation, and where a configuration says so.
fault duplication { total: 0 }

// ------------------------------------------------------------------------------------------- §5.2 to §5.4, figure 3

/// Every server that has ever been leader, by the term in which it was.
ghost leaders: Map<Term, Set<Server>> = { t: {} for t in Term }
/// Every entry that has ever been committed, with the term in which it was.
ghost committed: Map<Slot, Option<{ entry: Entry, term: Term }>> = { i: None for i in Slot }
/// Every entry that a client has asked for through a leader.
ghost proposed: Set<Entry> = {}

/// §5.2: at most one leader can be elected in a term, whether it still leads or not; and nobody leads without that.
invariant ElectionSafety cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.2, figure 3": ∀ t ∈ Term:
  len(leaders[t] ∪ { s for s in Server where s.role = Leader ∧ s.currentTerm = t }) ≤ 1

/// §5.3: a leader never overwrites or deletes entries of its log, it only appends.
step invariant LeaderAppendOnly cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 3": ∀ s ∈ Server:
  old(s.role) = Leader ∧ s.role = Leader → s.log[1..len(old(s.log))] = old(s.log)

/// §5.3: logs with an entry of the same index and term are identical up to there.
invariant LogMatching cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 3": ∀ a, b ∈ Server, i ∈ Slot:
  i ≤ len(a.log) ∧ i ≤ len(b.log) → (a.log[i].term = b.log[i].term → a.log[1..i] = b.log[1..i])

/// §5.4: what was committed in a term is in the logs of the leaders of all later terms.
invariant LeaderCompleteness cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.4, figure 3": ∀ s ∈ Server:
  s.role = Leader
    → ∀ i ∈ Slot: match committed[i] {
        None: True,
        Some(c): s.currentTerm > c.term → i ≤ len(s.log) ∧ s.log[i] = c.entry
      }

/// §5.4.3: no two servers ever apply different entries at the same index.
invariant StateMachineSafety cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.4.3, figure 3": ∀ a, b ∈ Server, i ∈ Slot:
  a.applied[i] ≠ None ∧ b.applied[i] ≠ None → a.applied[i] = b.applied[i]

/// §5.3: a state machine is given the log's entries in their order, none is left out, and only what is committed.
invariant AppliedInOrder cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 2": ∀ s ∈ Server, i ∈ Slot:
  (s.applied[i] ≠ None → ∀ j ∈ 1..i: s.applied[j] ≠ None)
  ∧ (i ≤ s.lastApplied → i ≤ s.commitIndex ∧ i ≤ len(s.log) ∧ s.applied[i] = Some(s.log[i]))

/// Each index of the log is a consensus of its own. What is agreed on is the entry, not only its value.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Entry,
  proposed = proposed,
  decided = { s: s.applied[i] for s in Server },
  correct = Server
}
  except Termination because "elections may fail for ever (Fischer, Lynch & Paterson, 1985), and here their number is bounded"

/// F_crash: being down changes nothing that was stored, and who is down does not lead.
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

/// §2: the servers together are one state machine that does not fail, and what is committed is its log.
refines ReplicatedLog with {
  log = [committed[i].value.entry.value for i in Slot where committed[i] ≠ None],
  Server.executed = [applied[i].value.value for i in Slot where applied[i] ≠ None]
}

reachable LeaderElected: ∃ s ∈ Server: s.role = Leader
reachable EntryCommitted: ∃ s ∈ Server: s.role = Leader ∧ s.commitIndex > 0
reachable EveryoneApplied: ∀ s ∈ Server: s.lastApplied = MaxLog
/// §5.3: a leader knows that a follower has an entry, and sends it what comes after.
reachable FollowerCaughtUp: ∃ s, p ∈ Server: s.role = Leader ∧ p ≠ s ∧ s.nextIndex[p] > 1
reachable SecondLeader: leaders[1] ≠ {} ∧ leaders[2] ≠ {}

// ---------------------------------------------------------------------------------------------------------- stories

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

/// §5.2: two candidates in one term. The third server has one vote, and the first to ask gets it.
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

/// §5.2: a vote is on stable storage. A server that fails and comes back does not vote again.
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

/// §5.3: the log is on stable storage, the state machine is not. It is built again from the log, once the server hears again
/// how much of it is committed.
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

/// §5.3: a message is lost, and the leader sends it again.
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

/// §5.3: an entry that no majority has may be replaced. The old leader learns of the new one and takes over its log.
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

/// §5.4.1: a server that lacks a committed entry gets no vote from one that has it.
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

check default { } expect holds
/// Longer logs, without faults: followers that lack several entries, and logs that differ in more than one.
check logs { MaxLog = 2, restart.total = 0 } expect holds
/// Servers that stay down for a while.
check crashes { restart.total = 0, crash.total = 1 } expect holds
/// Two values and heartbeats.
check values { Values = 2, Heartbeats = True, restart.total = 0 } expect holds
/// Four terms: whose votes count, and what an entry of an earlier term is worth (figure 8).
check terms { MaxTerm = 4, MaxElections = 4, restart.total = 0, loss.total = 0 } expect holds
/// Two servers need each other's votes: who has led in one term votes for the other in the next.
check two { Servers = 2, restart.total = 0, loss.total = 0 } expect holds
/// Five servers, so that a vote is not a majority yet.
check five { Servers = 5, MaxElections = 3, restart.total = 0, loss.total = 0 } checks ElectionSafety expect holds
/// Messages overtake each other: what a follower is told late must not undo what it was told since.
check reordered { MaxLog = 2, MaxElections = 1, InFlight = 2, restart.total = 0, loss.total = 0 }
  checks LogMatching, LeaderCompleteness, StateMachineSafety, AppliedInOrder
  expect holds
/// Three terms, two entries, two values, a crash, and any number of losses: for the compiled engine.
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
