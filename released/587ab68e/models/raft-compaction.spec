use "../spec/consensus.spec"
use "replicated-log.spec"

/// Raft with log compaction, from chapter 5 of Ongaro's thesis ("Consensus: Bridging Theory and Practice", 2014; summarized
/// in §7 of the paper). A server replaces its applied entries with a snapshot, and the leader sends its snapshot to any
/// follower that needs discarded entries. Leader election and log replication are the same as in `raft.spec`.
///
/// The state machine's state is simply the sequence of applied entries; a real snapshot would be smaller. A snapshot is
/// sent in a single message, whereas §5.1 splits it into chunks.
model RaftCompaction
  cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "chapter 5"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§7"
  cites "分布式系统深度分析", "Raft算法"

param Servers = 3
param MaxTerm = 2
param MaxLog = 2
/// The maximum number of elections. This bounds the search; the protocol has no such limit.
param MaxElections = 1
/// The maximum number of messages in flight.
param InFlight = 1
/// Whether a leader also sends AppendEntries when it has nothing new to report.
param Heartbeats = False
assume Servers > 1  // a candidate counts its votes only when it receives a response

type Term = 0..MaxTerm
type Index = 0..MaxLog  // 0 is the position before the first entry
type Slot = 1..MaxLog
/// A log entry. Its index and term identify the client's command, so it needs no payload.
type Entry = { term: Term }
/// The state of a state machine: the entries applied to it, in order.
type Machine = Seq<Entry, MaxLog>
/// §5.1: the last index and term that the snapshot covers, and the state machine's state at that point.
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
  /// §5.1: the snapshot replaces a prefix of the log. The initial snapshot is empty.
  durable snapshot: Snapshot = { lastIndex: 0, lastTerm: 0, state: [] }
  durable log: Seq<Entry, MaxLog> = []  // the entries after the snapshot

  volatile role: Role = Follower
  // §5.1: after a restart, the state machine is restored from the snapshot.
  volatile commitIndex: Index = snapshot.lastIndex
  volatile machine: Machine = snapshot.state
  volatile votesGranted: Set<Server> = {}
  volatile nextIndex: Map<Server, 1..MaxLog+1> = { p: 1 for p in Server }
  volatile matchIndex: Map<Server, Index> = { p: 0 for p in Server }

  /// The entry most recently applied at each index. This history survives restarts.
  ghost applied: Map<Slot, Option<Entry>> = { i: None for i in Slot }

  define lastLogIndex = snapshot.lastIndex + len(log)
  define lastApplied = len(machine)
  /// Log access by absolute index. `entryAt` needs an index after the snapshot; `termAt` also accepts the snapshot's last index.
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
    // A long suffix of the log may be sent in batches.
    if lastLogIndex - prevLogIndex > 64 {
      pick lastSent in {prevLogIndex + 64, lastLogIndex}
      let entries = log[nextIndex[follower]-snapshot.lastIndex..lastSent-snapshot.lastIndex]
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
      entries: log[nextIndex[follower]-snapshot.lastIndex..len(log)],
      leaderCommit: commitIndex
    } to follower
  }

  /// As in raft.spec, except that entries covered by the follower's snapshot are skipped: they are committed, so they match.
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
      else {
        // If the follower lacks many entries, the leader may double its distance from the end of the log.
        if lastLogIndex - nextIndex[follower] ≥ 16 {
          pick skipped in {0, lastLogIndex - nextIndex[follower]}
          nextIndex[follower] := max(1, nextIndex[follower] - skipped)
        }
        nextIndex[follower] := max(1, nextIndex[follower] - 1)
      }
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

  /// §5.1: each server independently snapshots its state machine and discards the log up to the last applied entry.
  action takeSnapshot when lastApplied > snapshot.lastIndex {
    let lastIndex = lastApplied
    let rest = log[lastIndex-snapshot.lastIndex+1..len(log)]
    snapshot := { lastIndex: lastIndex, lastTerm: termAt(lastIndex), state: machine }
    log := rest
  }

  /// §5.1, figure 5.3: if the leader has discarded the next entry that a follower needs, it sends its snapshot instead.
  action installSnapshot(follower in Server)
      when role = Leader ∧ follower ≠ self ∧ nextIndex[follower] ≤ snapshot.lastIndex {
    send InstallSnapshot { term: currentTerm, snapshot: snapshot } to follower
  }

  /// Figure 5.3, receiver implementation. If the log contains the snapshot's last entry, the entries after it are
  /// retained. A snapshot that is no newer than the follower's own is ignored.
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

  /// Figure 5.3: resets the state machine from the snapshot.
  procedure reset() {
    machine := snapshot.state
    for i in 1..snapshot.lastIndex { applied[i] := Some(snapshot.state[i]) }
    insert self into installed
  }

  /// The follower now has everything that the snapshot covers, so replication resumes with the next entry.
  on InstallSnapshotResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm { progress(follower, msg.matchIndex) }
  }
}

/// A restart loses volatile state, and the state machine is rebuilt from the snapshot and the log.
fault restart { total: 0 }
fault loss

// ----------------------------------------------------------------------------------------------------------- properties

/// The servers that have been leader in each term.
ghost leaders: Map<Term, Set<Server>> = { t: {} for t in Term }
/// The entry committed at each index, and the term in which it was committed.
ghost committed: Map<Slot, Option<{ entry: Entry, term: Term }>> = { i: None for i in Slot }
/// The entries that leaders have created for client requests at each index.
ghost proposed: Map<Slot, Set<Entry>> = { i: {} for i in Slot }

/// The servers that have reset their state machine from a leader's snapshot.
ghost installed: Set<Server> = {}

/// Whether s has this entry at index i, in either its snapshot or its log.
define has(s: Server, i: Slot, entry: Entry) =
  i ≤ s.lastLogIndex ∧ (if i ≤ s.snapshot.lastIndex then s.snapshot.state[i] else s.entryAt(i)) = entry

/// §3.2 of the thesis: at most one leader is elected in a term.
invariant ElectionSafety cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ t ∈ Term:
  len(leaders[t]) ≤ 1

/// §3.6: an entry committed in a term is in the log or snapshot of the leader of every later term.
invariant LeaderCompleteness cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ s ∈ Server:
  s.role = Leader → ∀ i ∈ Slot: match committed[i] { None: True, Some(c): s.currentTerm > c.term → has(s, i, c.entry) }

/// §3.6: no two servers apply different entries at the same index.
invariant StateMachineSafety cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "figure 3.2": ∀ a, b ∈ Server, i ∈ Slot:
  a.applied[i] ≠ None ∧ b.applied[i] ≠ None → a.applied[i] = b.applied[i]

/// §5.1: a snapshot covers only committed entries, and equals the state that results from applying them.
invariant SnapshotIsCommitted cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "§5.1": ∀ s ∈ Server:
  len(s.snapshot.state) = s.snapshot.lastIndex
  ∧ ∀ i ∈ 1..s.snapshot.lastIndex: committed[i] ≠ None ∧ s.snapshot.state[i] = committed[i].value.entry

/// §5.1: the state machine applies entries in log order, and is never behind the snapshot or ahead of the commit index.
invariant MachineFollowsTheLog: ∀ s ∈ Server:
  s.snapshot.lastIndex ≤ s.lastApplied
  ∧ s.lastApplied ≤ s.commitIndex
  ∧ s.commitIndex ≤ s.lastLogIndex
  ∧ ∀ i ∈ 1..s.lastApplied: has(s, i, s.machine[i])

/// §5.1: compaction loses nothing. A majority has every committed entry, in either a log or a snapshot.
invariant CommittedIsKept: ∀ i ∈ Slot:
  committed[i] ≠ None → isQuorum({ s for s in Server where has(s, i, committed[i].value.entry) })

/// §3.5: terms never decrease along a log, including across the snapshot boundary.
invariant LogFollowsTheSnapshot: ∀ s ∈ Server: ∀ entry ∈ s.log: entry.term ≥ s.snapshot.lastTerm

/// Each log index is a separate instance of consensus.
satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Entry,
  proposed = proposed[i],
  decided = { s: s.applied[i] for s in Server },
  correct = Server
}
  except Termination because "elections can fail indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds their number"

/// Together the servers implement a single reliable state machine, whose log is the sequence of committed entries.
refines ReplicatedLog with {
  Value = Entry,
  log = [committed[i].value.entry for i in Slot where committed[i] ≠ None],
  Server.executed = [applied[i].value for i in Slot where applied[i] ≠ None]
}

/// §3.9 of the thesis: progress requires a stable leader. Channels may lose messages, but not all of them.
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
/// A lagging follower catches up from the leader's snapshot.
reachable SnapshotInstalled: ∃ s ∈ Server: s ∈ installed ∧ s.lastLogIndex = MaxLog
/// A server has both a snapshot and later log entries.
reachable SnapshotAndLog: ∃ s ∈ Server: s.snapshot.lastIndex > 0 ∧ len(s.log) > 0

/// §5.1: s1 has applied and discarded its entry. s3 missed the entry, so it receives the snapshot.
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

/// §5.1: the log continues after the snapshot.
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

/// One leader, with followers that fall behind.
check default { } expect holds
/// Two leaders. The second may have the start of the log only in its snapshot.
check leaders { MaxElections = 2, MaxLog = 1 }
  checks ElectionSafety, LeaderCompleteness, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Integrity, EveryoneApplied, SnapshotInstalled, TwoLeaders
  expect holds
/// The second leader's snapshot reaches a follower whose log conflicts with it and extends beyond it.
check conflicts { MaxElections = 2, loss.total = 0 } checks LogFollowsTheSnapshot, CommittedIsKept expect holds
/// One server may restart.
check restarts { restart.total = 1, loss.total = 0 }
  checks CommittedIsKept, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Integrity
  expect holds
/// Two leaders, two entries and a restart combined.
check deep { MaxElections = 2, restart.total = 1, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, Agreement, Validity, Integrity
  expect holds
/// With four servers, a server and one peer are not a majority, in an election or for a commit.
check four { Servers = 4, MaxTerm = 1, MaxLog = 1, MaxElections = 2, loss.total = 0 }
  checks ElectionSafety, CommittedIsKept
  expect holds
/// Messages can be reordered, so a snapshot may overtake the entries that it covers.
check reordered { MaxLog = 1, InFlight = 2, loss.total = 0 }
  checks CommittedIsKept, StateMachineSafety, SnapshotIsCommitted, MachineFollowsTheLog, SnapshotInstalled
  expect holds
