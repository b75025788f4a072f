use "../raft-membership.spec"

/// Single-server membership changes as described in Ongaro's thesis: `raft-membership.spec` without the rule that a new leader
/// must first commit an entry in its own term. Ongaro later reported the bug ("bug in single-server membership changes",
/// raft-dev, 10 July 2015). Two leaders in different terms each remove a server, neither having seen the other's uncommitted
/// change. Majorities of the two configurations need not overlap, so one leader can overwrite what the other has committed.
///
/// Ongaro's example adds a fifth server. Removing servers from a cluster of four shows the same bug in a smaller model.
model RaftSingleServerChange from RaftMembership
  cites "Ongaro, raft-dev, 10 July 2015", "bug in single-server membership changes"
  cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "§4.1"

process Server {
  /// The bug: a leader may change the membership before it has committed an entry of its own term.
  replace define committedInThisTerm = True
}

/// The raft-dev scenario. (1) s1 leads term 1 and removes s2, in its own log only. (2) s2 wins term 2 with s3 and s4,
/// removes s1, and commits the change with s3. (3) s1 wins term 3, because s1 and s4 are a majority of {s1, s3, s4}.
run twoChangesAtOnce {
  s1.timeout
  s1.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse
  s1.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  s1.changeMembership({s1, s3, s4})

  s2.timeout
  s2.requestVote(s1); deliver RequestVote; deliver RequestVoteResponse { voteGranted: False }
  s2.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  s2.requestVote(s4); deliver RequestVote; deliver RequestVoteResponse
  s2.changeMembership({s2, s3, s4})
  s2.appendEntries(s3); deliver AppendEntries; deliver AppendEntriesResponse
  expect s2.commitIndex = 1

  s1.timeout
  s1.requestVote(s4); deliver RequestVote; deliver RequestVoteResponse
  expect s1.role = Leader ∧ s1.currentTerm = 3 ∧ s1.log[1] ≠ committed[1].value.entry
}

check default {
  Servers = 4,
  Founders = 4,
  MaxTerm = 3,
  MaxLog = 1,
  MaxElections = 3,
  MaxChanges = 2,
  loss.total = 0
}
  expect violates LeaderCompleteness
