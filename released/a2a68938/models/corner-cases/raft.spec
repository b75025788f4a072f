use "../raft.spec"

/// Raft (`raft.spec`), with a scenario for a rule that none of its configurations needs.
model RaftCornerCases from Raft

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

check default { InFlight = 2, loss.total = 0 } expect holds
