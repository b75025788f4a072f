use "../raft.spec"

/// Raft (`raft.spec`) with a leader that commits an entry from an earlier term as soon as a majority stores it, as in
/// figure 8 of the paper. A server whose last entry has a later term can still be elected, and it then overwrites the
/// committed entry. The paper uses five servers, but three are enough.
model RaftFigureEight from Raft
  cites "Ongaro & Ousterhout, USENIX ATC 2014", "§5.4.2, figure 8"

process Server {
  /// The bug: an entry is committed once a majority stores it, regardless of its term.
  replace procedure advanceCommitIndex() {
    for n in commitIndex+1..lastLogIndex {
      if agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ n }) {
        recordCommitted(n)
        commitUpTo(n)
      }
    }
  }
}

/// Figure 8. (a) s1 leads term 1 and appends an entry. (b) s3 leads term 2 and appends a different entry. (c) s1 leads term
/// 3 and replicates its term 1 entry to s2, forming a majority. (d) s3 wins term 4, because its last entry has a later term.
run figureEight {
  s1.timeout; s1.requestVote(s3); deliver RequestVote; deliver RequestVoteResponse
  s1.clientRequest(v1)

  s3.timeout
  s3.requestVote(s1); deliver RequestVote; deliver RequestVoteResponse { voteGranted: False }
  s3.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse { voteGranted: True }
  s3.clientRequest(v1)

  s1.timeout; s1.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse
  expect s1.role = Leader ∧ s1.currentTerm = 3
  s1.appendEntries(s2); deliver AppendEntries; deliver AppendEntriesResponse { success: False }
  s1.appendEntries(s2); deliver AppendEntries; deliver AppendEntriesResponse { success: True }
  expect s1.commitIndex = 1 ∧ s1.log[1].term = 1

  s1.appendEntries(s3); deliver AppendEntries; deliver AppendEntriesResponse { success: False }
  s3.timeout; s3.requestVote(s2); deliver RequestVote; deliver RequestVoteResponse
  expect s3.role = Leader ∧ s3.log[1].term = 2
}

check default { MaxTerm = 4, MaxElections = 4, restart.total = 0, loss.total = 0 } expect violates LeaderCompleteness
