use "../node_modules/lockstep/models/raft.spec"

/// Leaves out the batches on purpose, which is no reason to use an earlier text.
model Mine from Raft
process Server {
  replace action appendEntries(follower in Server)
      when role = Leader ∧ follower ∈ members ∖ {self} ∧ matchIndex[follower] < lastLogIndex {
    let prevLogIndex = nextIndex[follower] - 1
    let entries = log[nextIndex[follower]..lastLogIndex]
    let prevLogTerm = termAt(prevLogIndex)
    send AppendEntries { term: currentTerm, prevLogIndex, prevLogTerm, entries, leaderCommit: commitIndex } to follower
  }
}
check default { Servers = 2, restart.total = 0, loss.total = 0 } checks ElectionSafety, LogMatching expect holds
