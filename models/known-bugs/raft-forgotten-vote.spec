use "../raft.spec"

/// Raft (`raft.spec`) with a vote that is kept only in memory. Figure 2 requires votedFor to be on stable storage before
/// a server responds. Otherwise a server that restarts can vote twice in one term, and the term can have two leaders.
model RaftForgottenVote from Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.2, figure 2"

process Server {
  /// The bug: votedFor is not on stable storage.
  replace volatile votedFor: Option<Server> = None
}

/// s3 votes for s1, restarts, and votes for s2 in the same term.
run votesTwice {
  s1.timeout; s2.timeout
  s1.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  restart s3
  s2.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  expect s1.role = Leader ∧ s2.role = Leader ∧ s1.currentTerm = s2.currentTerm
}

check default { loss.total = 0 } expect violates ElectionSafety
