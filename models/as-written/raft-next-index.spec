/// A new Raft leader as written in Rust Analysis, "Consistency protocols" (see docs/sources.md). `become_leader` sets each follower's
/// next index to the length of the log, which is one less than in Raft's figure 2.
///
/// That is safe unless the log is empty. The leader merely sends its last entry again, and the follower's log still ends up equal
/// to the leader's. With an empty log, as at every cluster's first election, the next index is 0 and names no entry. The index
/// before it, which AppendEntries needs, underflows a `u64`.
///
/// Line numbers refer to that article. Indices start at 1, as the initial commit and match index of 0 imply (lines 397 and 423).
/// `replicate_log` is empty, so the model replicates by figure 2 (Ongaro & Ousterhout, USENIX ATC 2014), to one follower.
model RaftNextIndex
  cites "Rust分布式系统深度分析 2025版", "RaftNode::become_leader"

param MaxLog = 3
/// The smallest number of entries that the new leader may have.
param MinLog = 0
/// False: the code as written. True: the fixed version, which starts after the last entry.
param StartsAfterLog = False

/// An entry is its term. Term 1 is that of the entries that the leader holds, and 2 marks a follower's conflicting entry.
type Log = Seq<1..2, MaxLog>

state length: MinLog..MaxLog in MinLog..MaxLog
/// The follower has any log in which the entries that match the leader's come first.
state follower: Log in { [if i ≤ same then 1 else 2 for i in 1..size] for size in 0..MaxLog, same in 0..length }

process Leader as leader {
  volatile nextIndex: Option<0..MaxLog+1> = None
  volatile matchIndex: 0..MaxLog = 0

  action becomeLeader when nextIndex = None {
    // become_leader, line 422. Fix: add one.
    nextIndex := Some(if StartsAfterLog then length + 1 else length)
    matchIndex := 0  // become_leader, line 423
  }

  /// One AppendEntries call and its response.
  action replicate when nextIndex ≠ None ∧ nextIndex.value ≥ 1 {
    let previous = nextIndex.value - 1
    if previous > 0 ∧ (previous > len(follower) ∨ follower[previous] ≠ 1) { nextIndex := Some(previous); return }
    if ∃ i ∈ previous+1..length: i > len(follower) ∨ follower[i] ≠ 1 { follower := [1 for i in 1..length] }
    matchIndex := length
    nextIndex := Some(length + 1)
  }
}

/// The next index names an entry, or the position after the last one.
invariant NextIndexInLog: leader.nextIndex ≠ None → leader.nextIndex.value ≥ 1
/// The follower has every entry up to its match index.
invariant MatchIsTrue: ∀ i ∈ 1..leader.matchIndex: i ≤ len(follower) ∧ follower[i] = 1
fair weak Leader
property CatchesUp: ◇ leader.matchIndex = length
terminal when True

check default { } expect violates NextIndexInLog
/// With at least one entry, the code as written is safe and the follower catches up.
check nonEmptyLog { MinLog = 1 } expect holds
check twin { StartsAfterLog = True } expect holds
