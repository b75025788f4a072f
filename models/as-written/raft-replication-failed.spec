/// A Raft proposal as written in Day 49, "Implementation example" (see docs/sources.md). If a majority does not confirm an entry,
/// `raft_consensus` returns `ReplicationFailed` and leaves the entry in the log. Raft commits it together with the next entry.
///
/// Keeping the entry is correct, because a Raft leader never deletes entries. The error is misleading: the outcome is unknown,
/// not a failure. A caller that retries has its proposal committed twice. Raft solves this by recognizing a repeated command
/// (Ongaro & Ousterhout, USENIX ATC 2014, §8).
///
/// Line numbers refer to that article. Each `.await` ends a step. The source omits the log and the caller. The model has one
/// leader, one proposal, and a caller that retries after an error.
model RaftReplicationFailed
  cites "Day 49: 高级分布式系统语义分析", "raft_consensus"

param Attempts = 2
/// False: the code as written. True: the fixed version, which reuses the entry of an earlier attempt.
param ReusesEntry = False

process Leader as leader {
  /// The number of entries in the log. Each holds the one proposal.
  durable entries: 0..Attempts = 0
  durable commitIndex: 0..Attempts = 0
  volatile attempts: 0..Attempts = 0

  task raftConsensus {
    step appendEntry {
      attempts += 1  // model only
      // append_log_entry, line 374. Fix: append only if the log lacks this proposal.
      if ¬ReusesEntry ∨ entries = 0 { entries += 1 }
    }
    step replicate {
      pick majorityReplicated in Bool  // replicate_log_entry, line 377
      if majorityReplicated { goto commit }  // raft_consensus, line 379
      if attempts < Attempts { goto appendEntry }  // raft_consensus, line 389: the caller retries
      goto done  // raft_consensus, line 389
    }
    step commit {
      commitIndex := entries  // commit_log_entry, line 381: this commits all earlier entries too
    }
  }
}

/// A proposal is committed at most once.
invariant CommittedOnce: leader.commitIndex ≤ 1
reachable CommittedByRetry: leader.commitIndex > 0 ∧ leader.attempts = Attempts
terminal when leader at done

check default { } expect violates CommittedOnce
/// Without a retry, nothing is committed twice.
check noRetry { Attempts = 1 } expect holds
check twin { ReusesEntry = True } expect holds
