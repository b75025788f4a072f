use "../spec/consensus.spec"
use "replicated-log.spec"

/// Raft with log compaction, as in chapter 5 of Ongaro's thesis ("Consensus: Bridging Theory and Practice", 2014; §7 of the
/// paper has a shorter version): a server replaces what it has applied by a snapshot, and a follower that lacks what the leader
/// has discarded is sent the snapshot. Elections and replication are those of `raft.spec`.
///
/// The state machine's state is what it has been given; a real one's is smaller. A snapshot is sent in one message (§5.1 has
/// chunks).
model RaftCompaction
  cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "chapter 5"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§7"
  cites "分布式系统深度分析", "Raft算法"

param Servers = 3
param MaxTerm = 2
param MaxLog = 2
/// How many elections may start. The protocol knows no such number: it bounds what is explored.
param MaxElections = 1
/// How many messages may be on their way at the same time.
param InFlight = 1
/// Whether a leader sends AppendEntries also when it has nothing to say.
param Heartbeats = False
assume Servers > 1  // a candidate hears of the majority that it has by a reply

type Term = 0..MaxTerm
type Index = 0..MaxLog  // 0 stands before the first entry
type Slot = 1..MaxLog
/// A client's command: its entry's index and term tell it from all others.
type Entry = { term: Term }
/// The state of a state machine: what it has been given, in this order.
type Machine = Seq<Entry, MaxLog>
/// §5.1: the last index and term that the snapshot covers, and the state after it.
type Snapshot = { lastIndex: Index, lastTerm: Term, state: Machine }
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
message InstallSnapshot { term: Term, snapshot: Snapshot }
message InstallSnapshotResponse { term: Term, matchIndex: Index }

network unordered capacity InFlight overflow block

state elections: 0..MaxElections = 0

process Server as s[1..Servers] {
  durable currentTerm: Term = 0
  durable votedFor: Option<Server> = None
  /// §5.1: what the log begins with is replaced by the snapshot; before the first one, it covers nothing.
  durable snapshot: Snapshot = { lastIndex: 0, lastTerm: 0, state: [] }
  durable log: Seq<Entry, MaxLog> = []  // the entries after the snapshot

  volatile role: Role = Follower
  // §5.1: after a failure, the state machine begins with the snapshot.
  volatile commitIndex: Index = snapshot.lastIndex
  volatile machine: Machine = snapshot.state
  volatile votesGranted: Set<Server> = {}
  volatile nextIndex: Map<Server, 1..MaxLog+1> = { p: 1 for p in Server }
  volatile matchIndex: Map<Server, Index> = { p: 0 for p in Server }

  /// The entry that this server's state machine was given at each index, last time that it was: also before a failure.
  ghost applied: Map<Slot, Option<Entry>> = { i: None for i in Slot }

  define lastLogIndex = snapshot.lastIndex + len(log)
  define lastApplied = len(machine)
  /// The entry at an index after the snapshot, and the term of one that may be the snapshot's last.
  define entryAt(index: Index) = log[index - snapshot.lastIndex]
  define termAt(index: Index) = if index = snapshot.lastIndex then snapshot.lastTerm else entryAt(index).term

  // --------------------------------------------------------------------------- leader election, as in raft.spec

  action timeout when role ≠ Leader bound currentTerm < MaxTerm ∧ elections < MaxElections {
    elections += 1
    currentTerm += 1
    role := Candidate
    votedFor := Some(self)
    votesGranted := {self}
  }

  action requestVote(peer in Server) when role = Candidate ∧ peer ∉ votesGranted {
    send RequestVote { term: currentTerm, lastLogIndex, lastLogTerm: termAt(lastLogIndex) } to peer
  }

  on RequestVote from candidate {
    if msg.term > currentTerm { stepDown(msg.term) }
    let upToDate =
      msg.lastLogTerm > termAt(lastLogIndex)
      ∨ (msg.lastLogTerm = termAt(lastLogIndex) ∧ msg.lastLogIndex ≥ lastLogIndex)
    let grant = msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate
    if grant { votedFor := Some(candidate) }
    reply RequestVoteResponse { term: currentTerm, voteGranted: grant }
  }

  on RequestVoteResponse from voter {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Candidate ∧ msg.term = currentTerm ∧ msg.voteGranted {
      insert voter into votesGranted
      if isQuorum(votesGranted) { becomeLeader() }
    }
  }

  procedure becomeLeader() {
    role := Leader
    votesGranted := {}
    nextIndex := { p: lastLogIndex + 1 for p in Server }
    matchIndex := { p: 0 for p in Server }
    insert self into leaders[currentTerm]
  }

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

  // --------------------------------------------------------------------------- log replication, as in raft.spec

  action clientRequest when role = Leader bound lastLogIndex < MaxLog {
    append { term: currentTerm } to log
    insert { term: currentTerm } into proposed[lastLogIndex]
  }

  action appendEntries(follower in Server)
      when role = Leader
        ∧ follower ≠ self
        ∧ nextIndex[follower] > snapshot.lastIndex
        ∧ (matchIndex[follower] < lastLogIndex ∨ commitIndex > 0 ∨ Heartbeats) {
    let prevLogIndex = nextIndex[follower] - 1
    send AppendEntries {
      term: currentTerm,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: log[nextIndex[follower]-snapshot.lastIndex..len(log)],
      leaderCommit: commitIndex
    } to follower
  }

  /// As in raft.spec; what the follower's snapshot covers is committed, and so the same as the leader's.
  on AppendEntries from leader {
    if msg.term > currentTerm { stepDown(msg.term) }
    if msg.term < currentTerm {
      reply AppendEntriesResponse { term: currentTerm, success: False, matchIndex: 0 }
    } else {
      becomeFollower()
      if msg.prevLogIndex > lastLogIndex
        ∨ (msg.prevLogIndex ≥ snapshot.lastIndex ∧ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm) {
        reply AppendEntriesResponse { term: currentTerm, success: False, matchIndex: 0 }
      } else {
        for i in 1..len(msg.entries) where msg.prevLogIndex + i > snapshot.lastIndex {
          let index = msg.prevLogIndex + i
          if index ≤ lastLogIndex ∧ termAt(index) ≠ msg.entries[i].term { log := log[1..index-1-snapshot.lastIndex] }
          if index > lastLogIndex { append msg.entries[i] to log }
        }
        let lastNewIndex = msg.prevLogIndex + len(msg.entries)
        commitIndex := max(commitIndex, min(msg.leaderCommit, lastNewIndex))
        reply AppendEntriesResponse { term: currentTerm, success: True, matchIndex: lastNewIndex }
      }
    }
  }

  on AppendEntriesResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm {
      if msg.success { progress(follower, msg.matchIndex) }
      else { nextIndex[follower] := max(1, nextIndex[follower] - 1) }
    }
  }

  procedure progress(follower: Server, index: Index) {
    matchIndex[follower] := max(matchIndex[follower], index)
    nextIndex[follower] := matchIndex[follower] + 1
    advanceCommitIndex()
  }

  procedure advanceCommitIndex() {
    for n in commitIndex+1..lastLogIndex {
      if termAt(n) = currentTerm ∧ isQuorum({ p for p in Server where p = self ∨ matchIndex[p] ≥ n }) {
        for i in commitIndex+1..n {
          committed[i] := if committed[i] = None then Some({ entry: entryAt(i), term: currentTerm }) else committed[i]
        }
        commitIndex := max(commitIndex, n)
      }
    }
  }

  action apply when commitIndex > lastApplied { give(entryAt(lastApplied + 1)) }

  procedure give(entry: Entry) {
    append entry to machine
    applied[lastApplied] := Some(entry)
  }

  // --------------------------------------------------------------------------------------- chapter 5, log compaction

  /// §5.1: each server by itself replaces what it has applied by a snapshot, and discards the log up to there.
  action takeSnapshot when lastApplied > snapshot.lastIndex {
    let lastIndex = lastApplied
    let rest = log[lastIndex-snapshot.lastIndex+1..len(log)]
    snapshot := { lastIndex: lastIndex, lastTerm: termAt(lastIndex), state: machine }
    log := rest
  }

  /// §5.1, figure 5.3: a leader that has discarded the next entry that a follower needs sends its snapshot instead.
  action installSnapshot(follower in Server)
      when role = Leader ∧ follower ≠ self ∧ nextIndex[follower] ≤ snapshot.lastIndex {
    send InstallSnapshot { term: currentTerm, snapshot: snapshot } to follower
  }

  /// Figure 5.3, the receiver's rules. Entries that follow the snapshot are kept if the log has its last entry; a snapshot that
  /// is older than the follower's own brings nothing.
  on InstallSnapshot from leader {
    if msg.term > currentTerm { stepDown(msg.term) }
    if msg.term < currentTerm {
      reply InstallSnapshotResponse { term: currentTerm, matchIndex: 0 }
    } else {
      becomeFollower()
      let lastIndex = msg.snapshot.lastIndex
      if lastIndex > snapshot.lastIndex {
        let follows = lastIndex ≤ lastLogIndex ∧ termAt(lastIndex) = msg.snapshot.lastTerm
        let rest = if follows then log[lastIndex-snapshot.lastIndex+1..len(log)] else []
        snapshot := msg.snapshot
        log := rest
        if lastApplied < lastIndex { reset() }
        commitIndex := max(commitIndex, lastIndex)
      }
      reply InstallSnapshotResponse { term: currentTerm, matchIndex: lastIndex }
    }
  }

  /// Figure 5.3: the state machine goes on from the snapshot.
  procedure reset() {
    machine := snapshot.state
    for i in 1..snapshot.lastIndex { applied[i] := Some(snapshot.state[i]) }
    insert self into installed
  }

  /// What the snapshot covers the follower has; the next entry is the one after it.
  on InstallSnapshotResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm { progress(follower, msg.matchIndex) }
  }
}

/// A server fails and comes back: what is volatile is gone, and the state machine is built again from snapshot and log.
fault restart { total: 0 }
fault loss

// ------------------------------------------------------------------------------------------------------- what must hold

/// Every server that has ever been leader, by the term in which it was.
ghost leaders: Map<Term, Set<Server>> = { t: {} for t in Term }
/// Every entry that has ever been committed, with the term in which it was.
ghost committed: Map<Slot, Option<{ entry: Entry, term: Term }>> = { i: None for i in Slot }
/// What clients have asked for through leaders.
ghost proposed: Map<Slot, Set<Entry>> = { i: {} for i in Slot }

/// Whose state machine has ever gone on from a leader's snapshot.
ghost installed: Set<Server> = {}

/// What a server has at an index, in its snapshot or in its log.
define has(s: Server, i: Slot, entry: Entry) =
  i ≤ s.lastLogIndex ∧ (if i ≤ s.snapshot.lastIndex then s.snapshot.state[i] else s.entryAt(i)) = entry

/// §3.2 of the thesis: at most one leader in a term.
invariant ElectionSafety cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ t ∈ Term:
  len(leaders[t]) ≤ 1

/// §3.6: what was committed in a term, the leaders of all later terms have, in the log or in the snapshot.
invariant LeaderCompleteness cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ s ∈ Server:
  s.role = Leader → ∀ i ∈ Slot: match committed[i] { None: True, Some(c): s.currentTerm > c.term → has(s, i, c.entry) }

/// §3.6: no two state machines are given different entries at the same index.
invariant StateMachineSafety cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ a, b ∈ Server, i ∈ Slot:
  a.applied[i] ≠ None ∧ b.applied[i] ≠ None → a.applied[i] = b.applied[i]

/// §5.1: a snapshot covers committed entries only, and is what the state machine comes to with them.
invariant SnapshotIsCommitted cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "§5.1": ∀ s ∈ Server:
  len(s.snapshot.state) = s.snapshot.lastIndex
  ∧ ∀ i ∈ 1..s.snapshot.lastIndex: committed[i] ≠ None ∧ s.snapshot.state[i] = committed[i].value.entry

/// §5.1: the state machine is never behind the snapshot, nor ahead of what is committed, and is given entries in their order.
invariant MachineFollowsTheLog: ∀ s ∈ Server:
  s.snapshot.lastIndex ≤ s.lastApplied
  ∧ s.lastApplied ≤ s.commitIndex
  ∧ s.commitIndex ≤ s.lastLogIndex
  ∧ ∀ i ∈ 1..s.lastApplied: has(s, i, s.machine[i])

/// §5.1: discarding loses nothing. What was committed stays with a majority, in their logs or their snapshots.
invariant CommittedIsKept: ∀ i ∈ Slot:
  committed[i] ≠ None → isQuorum({ s for s in Server where has(s, i, committed[i].value.entry) })

/// §3.5: terms do not fall along a log, also not where it goes on behind a snapshot.
invariant LogFollowsTheSnapshot: ∀ s ∈ Server: ∀ entry ∈ s.log: entry.term ≥ s.snapshot.lastTerm

/// Each index is a consensus of its own.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Entry,
  proposed = proposed[i],
  decided = { s: s.applied[i] for s in Server },
  correct = Server
}
  except Termination because "elections may fail for ever (Fischer, Lynch & Paterson, 1985), and here their number is bounded"

/// The servers together are one state machine that does not fail, and what is committed is its log.
refines ReplicatedLog with {
  Value = Entry,
  log = [committed[i].value.entry for i in Slot where committed[i] ≠ None],
  Server.executed = [applied[i].value for i in Slot where applied[i] ≠ None]
}

/// §3.9 of the thesis: progress needs a leader that stays. The channels lose messages, but not all of them.
fair weak Server.apply
fair weak Server.on RequestVote, Server.on RequestVoteResponse
fair strong Server.appendEntries for each follower
fair strong Server.installSnapshot for each follower
fair strong deliver AppendEntries for each from, to
fair strong deliver AppendEntriesResponse for each from, to
fair strong deliver InstallSnapshot for each from, to
fair strong deliver InstallSnapshotResponse for each from, to
define leadsWithAnEntry(s: Server) = s.role = Leader ∧ s.lastLogIndex > 0 ∧ s.termAt(s.lastLogIndex) = s.currentTerm
property StableLeaderBringsUpToDate: ∀ s ∈ Server:
  ◇ □ leadsWithAnEntry(s) → □ ◇ ∀ f ∈ Server: f.lastLogIndex = s.lastLogIndex ∧ f.lastApplied > 0

reachable EveryoneApplied: ∀ s ∈ Server: s.lastApplied = MaxLog ∧ s.applied[MaxLog] ≠ None
reachable TwoLeaders: MaxElections = 1 ∨ (leaders[1] ≠ {} ∧ leaders[2] ≠ {})
/// A follower that was behind goes on from the leader's snapshot.
reachable SnapshotInstalled: ∃ s ∈ Server: s ∈ installed ∧ s.lastLogIndex = MaxLog
/// A snapshot, and entries after it.
reachable SnapshotAndLog: ∃ s ∈ Server: s.snapshot.lastIndex > 0 ∧ len(s.log) > 0

/// §5.1: s1 has applied its entry and discarded it. s3 has missed it, and is sent the snapshot.
run sendsItsSnapshot {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  s1.clientRequest
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  expect disabled s1.takeSnapshot
  s1.apply
  s1.takeSnapshot
  expect s1.snapshot.lastIndex = 1 ∧ len(s1.log) = 0 ∧ s1.lastLogIndex = 1

  expect disabled s1.installSnapshot(s2)
  expect disabled s1.appendEntries(s3)
  s1.installSnapshot(s3)
  deliver InstallSnapshot from s1 to s3
  expect s3.machine = s1.machine ∧ s3.commitIndex = 1
  deliver InstallSnapshotResponse from s3 to s1
  expect s1.nextIndex[s3] = 2
}

/// §5.1: the log goes on after the snapshot.
run goesOnAfterTheSnapshot {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  s1.clientRequest
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  s1.apply; s1.takeSnapshot
  s1.clientRequest
  expect s1.lastLogIndex = 2 ∧ len(s1.log) = 1
}

/// One leader, and followers that fall behind.
check default { } expect holds
/// Two leaders: the second may know the log's beginning from its snapshot only.
check leaders { MaxElections = 2, MaxLog = 1 }
  checks ElectionSafety, LeaderCompleteness, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Integrity, EveryoneApplied, SnapshotInstalled, TwoLeaders
  expect holds
/// The second leader's snapshot comes to a follower that has other entries in its place, and more behind them.
check conflicts { MaxElections = 2, loss.total = 0 } checks LogFollowsTheSnapshot, CommittedIsKept expect holds
/// Servers that fail and come back.
check restarts { restart.total = 1, loss.total = 0 }
  checks CommittedIsKept, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Integrity
  expect holds
/// All of that.
check deep { MaxElections = 2, restart.total = 1, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Validity, Integrity
  expect holds
