use "../raft.spec"

/// Raft (`raft.spec`) with a leader that takes a success for everything that it has in its log by now. Gjengset ("Students' Guide
/// to Raft", 2016) names this as a common mistake: entries may have come since the message was sent, and matchIndex has to follow
/// from what was in it. The leader commits an entry that nobody else has.
model RaftMatchIndex from Raft
  cites "Gjengset, Students' Guide to Raft, 2016", "nextIndex and matchIndex"
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.3, figure 2"

process Server {
  /// The bug: a success is taken for all entries that the leader has now, and not for those that were sent.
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

/// The answer to a heartbeat arrives after a client's request: s1 commits what only s1 has, and s3 is elected without it.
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
