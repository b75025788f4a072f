use "raft.spec"

/// Raft with every choice left free that safety does not depend on. Check an existing library against this model, since
/// libraries differ from figure 2 in many harmless ways. `examples/etcd-raft` does so for etcd's.
///
/// * Flow control: a leader may send any part of its log at any time, and a server may reject entries with any hint.
/// * Empty entries: a leader may append at any time. The no-op entry of §8 is one of the values, like any other command.
/// * Heartbeats: they are empty AppendEntries, or messages of their own that skip the consistency check.
/// * Ignored messages: a server may ignore any message, refuse any vote, and resign as candidate or leader.
/// * Low acknowledgements: with `LowAcks`, a follower may acknowledge any part of what it has stored.
///
/// The rules for granting a vote, changing a log and committing are those of `raft.spec`, as are all safety properties
/// and the refinement. The model has no pre-vote, snapshots or membership changes.
model PermissiveRaft from Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5, §8"
  cites "分布式系统深度分析", "Raft算法"

/// Whether leaders send Heartbeat messages.
replace param Heartbeats = True
/// Whether servers send the replies that need no cause, `refuseVote` and `respond`. False only reduces the number of states.
param FreeReplies = True
/// Whether a follower may acknowledge fewer entries than it has stored, as PySyncObj does. That only delays their commitment.
param LowAcks = False
remove Prompt because "a leader may send at any time"

/// How much of a message a server acts on.
type Reaction = Ignore | TermOnly | Handle

/// In a rejection, `matchIndex` and `hint` are advice for the leader's flow control.
replace message AppendEntriesResponse { term: Term, success: Bool, matchIndex: Index, hint: Index }
message Heartbeat { term: Term, leaderCommit: Index }
message HeartbeatResponse { term: Term }

process Server {
  /// Stored along with the term and the vote, so that a restarted server can apply its log without a leader.
  replace durable commitIndex: Index = 0
  remove nextIndex because "probing, pipelining and batching only choose among messages that are all allowed"

  /// §5.1: a server adopts a higher term, unless it ignores the message altogether.
  procedure observe(term: Term, reaction: Reaction) {
    if reaction ≠ Ignore ∧ term > currentTerm { stepDown(term) }
  }

  // ---------------------------------------------------------------------------------------- §5.2 leader election

  /// §5.2, §5.4.1: a server grants at most one vote per term, and only if the candidate's log is up to date.
  replace on RequestVote from candidate {
    pick reaction in Reaction
    observe(msg.term, reaction)
    let upToDate = msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)
    if reaction = Handle ∧ msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate {
      votedFor := Some(candidate)
      reply RequestVoteResponse { term: currentTerm, voteGranted: True }
    }
  }

  /// A refusal needs no reason. For example, a server may refuse while it hears from a leader (§6).
  action refuseVote(candidate in Server) when FreeReplies ∧ candidate ≠ self {
    send RequestVoteResponse { term: currentTerm, voteGranted: False } to candidate
  }

  /// §5.2: a candidate with votes from a majority becomes leader.
  replace on RequestVoteResponse from voter {
    pick reaction in Reaction
    observe(msg.term, reaction)
    if reaction = Handle ∧ role = Candidate ∧ msg.term = currentTerm ∧ msg.voteGranted {
      insert voter into votesGranted
      if agrees(votesGranted) { becomeLeader() }
    }
  }

  /// For example, a candidate that a majority has refused, or a leader that no longer hears from a majority.
  action resign when role ≠ Follower { becomeFollower() }

  replace procedure becomeLeader() {
    role := Leader
    votesGranted := {}
    insert self into leaders[currentTerm]
  }

  replace procedure becomeFollower() {
    role := Follower
    votesGranted := {}
    matchIndex := { p: 0 for p in Server }
  }

  // -------------------------------------------------------------------------------------- §5.3 log replication

  /// §5.3: the leader sends any `count` entries after `prev`, possibly none.
  replace action appendEntries(follower in Server, prev in 0..lastLogIndex, count in 0..lastLogIndex-prev)
      when role = Leader ∧ follower ≠ self {
    send AppendEntries {
      term: currentTerm,
      prevLogIndex: prev,
      prevLogTerm: termAt(prev),
      entries: log[prev+1..prev+count],
      leaderCommit: commitIndex
    } to follower
  }

  /// §5.3 and figure 2: receiver implementation, rules 1 to 5. All other replies are sent by `respond`.
  replace on AppendEntries from leader {
    pick reaction in Reaction
    observe(msg.term, reaction)
    let isConsistent = msg.prevLogIndex ≤ lastLogIndex ∧ termAt(msg.prevLogIndex) = msg.prevLogTerm
    if reaction = Handle ∧ msg.term = currentTerm ∧ isConsistent {  // rules 1 and 2
      becomeFollower()
      for i in 1..len(msg.entries) {
        let index = msg.prevLogIndex + i
        if index ≤ lastLogIndex ∧ log[index].term ≠ msg.entries[i].term { log := log[1..index-1] }  // rule 3
        if index > lastLogIndex { append msg.entries[i] to log }  // rule 4
      }
      let lastNewIndex = msg.prevLogIndex + len(msg.entries)
      commitUpTo(min(msg.leaderCommit, lastNewIndex))  // rule 5
      if LowAcks {
        pick acknowledged in 0..lastNewIndex
        reply AppendEntriesResponse { term: currentTerm, success: True, matchIndex: acknowledged, hint: 0 }
      } else { reply AppendEntriesResponse { term: currentTerm, success: True, matchIndex: lastNewIndex, hint: 0 } }
    }
  }

  /// A rejection needs no reason, since it only makes the leader send something else. Committed entries may be
  /// acknowledged without a consistency check, since the leader of the current term has them too (§5.4).
  action respond(leader in Server, success in Bool, index in Index, hint in Index)
      when FreeReplies ∧ leader ≠ self ∧ (success → index ≤ commitIndex ∧ hint = 0) {
    send AppendEntriesResponse { term: currentTerm, success, matchIndex: index, hint } to leader
  }

  /// §5.3: the leader records what the follower stores, and commits what a majority stores.
  replace on AppendEntriesResponse from follower {
    pick reaction in Reaction
    observe(msg.term, reaction)
    if reaction = Handle ∧ role = Leader ∧ msg.term = currentTerm ∧ msg.success {
      matchIndex[follower] := max(matchIndex[follower], msg.matchIndex)
      advanceCommitIndex()
    }
  }

  // ------------------------------------------------------------------------------------------------ heartbeats

  /// A Heartbeat has no consistency check, so it may commit only entries that the follower is known to store.
  action heartbeat(follower in Server, commit in 0..min(commitIndex, matchIndex[follower]))
      when Heartbeats ∧ role = Leader ∧ follower ≠ self {
    send Heartbeat { term: currentTerm, leaderCommit: commit } to follower
  }

  on Heartbeat {
    pick reaction in Reaction
    observe(msg.term, reaction)
    if reaction = Handle ∧ msg.term = currentTerm {
      becomeFollower()
      commitUpTo(msg.leaderCommit)
      reply HeartbeatResponse { term: currentTerm }
    }
  }

  /// A response has the term of its Heartbeat, so it matters only to flow control.
  on HeartbeatResponse { answered := True }
}

// ------------------------------------------------------------------------------------------------------- properties

/// Whether a server has received the response to a Heartbeat.
ghost answered: Bool = False

/// §5.3: a leader knows that a follower stores an entry.
replace reachable FollowerCaughtUp: ∃ s, p ∈ Server: s.role = Leader ∧ s.matchIndex[p] > 0
/// §5.3: a former leader has deleted an entry that it created.
reachable LogTruncated: ∃ e ∈ proposed: ∃ s ∈ leaders[e.term]: ∀ i ∈ 1..len(s.log): s.log[i] ≠ e
reachable HeartbeatAnswered: answered
reachable VoteRefused: FreeReplies → inFlight(RequestVoteResponse { voteGranted: False })
reachable EntriesRejected: FreeReplies → inFlight(AppendEntriesResponse { success: False })
/// A leader is a follower again in its own term, because it has resigned or restarted.
reachable LeaderResigned: ∃ s ∈ Server: s.role = Follower ∧ s ∈ leaders[s.currentTerm]

/// Two elections and one entry. `check compare` starts from this configuration, so it leaves every choice free.
check default { restart.total = 0 } expect holds

// Ignoring a message has the same effect as losing it, so the other checks need no `loss`.
/// One election, for a quick search.
check small { MaxElections = 1, restart.total = 0, loss.total = 0 }
  checks Validity, ReplicatedLog, EveryoneApplied, FollowerCaughtUp, HeartbeatAnswered, VoteRefused, EntriesRejected, LeaderResigned
  expect holds
/// With four servers, half of the votes are not a majority.
check four { Servers = 4, MaxTerm = 1, FreeReplies = False, restart.total = 0, loss.total = 0 }
  checks ElectionSafety
  expect holds
/// Two entries, so that a leader can send a part of its log that the follower cannot append yet.
check logs {
  MaxLog = 2,
  MaxElections = 1,
  Values = 2,
  AskOnce = True,
  FreeReplies = False,
  restart.total = 0,
  loss.total = 0
}
  checks LogMatching, AppliedInOrder, ReplicatedLog
  expect holds
/// Two elections and a restart.
check restarts { FreeReplies = False, loss.total = 0 } expect holds
/// Like `restarts`, with free replies.
check deep { loss.total = 0 } expect holds
