use "../raft.spec"

/// Raft (`raft.spec`) with a leader that treats a successful AppendEntries response as covering its entire current log.
/// Gjengset ("Students' Guide to Raft", 2016) lists this as a common bug: the log may have grown since the request was
/// sent, so matchIndex must be computed from the request. The leader ends up committing an entry that no other server has.
model RaftMatchIndex from Raft
  cites "Gjengset, Students' Guide to Raft, 2016", "nextIndex and matchIndex"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 2"

process Server {
  /// The bug: matchIndex is set to the end of the leader's current log instead of the last entry that was sent.
  replace on AppendEntriesResponse from follower {
    if msg.term > currentTerm { stepDown(msg.term) }
    if role = Leader ∧ msg.term = currentTerm {
      if msg.success {
        matchIndex[follower] := lastLogIndex
        nextIndex[follower] := matchIndex[follower] + 1
        advanceCommitIndex()
      } else {
        nextIndex[follower] := max(1, nextIndex[follower] - 1)
      }
    }
  }
}

/// A heartbeat response arrives after a client request. s1 commits an entry that only it has, and s2 is elected without it.
run answersToAHeartbeat {
  s1.timeout; s1.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse
  s1.appendEntries(s2); deliver AppendEntries
  s1.clientRequest(v1)
  deliver AppendEntriesResponse
  expect s1.commitIndex = 1 ∧ len(s2.log) = 0
  s2.timeout; s2.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  expect s2.role = Leader
}

check default { Heartbeats = True, restart.total = 0, loss.total = 0 } expect violates LeaderCompleteness
