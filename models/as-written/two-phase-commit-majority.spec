use "../../spec/transactions.spec"

/// The key-value store's two-phase commit as written in Rust Analysis, "Consistency protocols" (see docs/sources.md).
/// The coordinator commits if more than half of the replicas are prepared, and then sends the commit to all of them,
/// including those that refused. A transaction can therefore be aborted on one replica and committed on another.
///
/// Comments give the function and the line in that article for each statement. Each `.await` ends a step. A failed call
/// (`?`) ends the whole function; this needs no step of its own, because any behaviour may stop at any point. The
/// source leaves `prepare_node` as a stub (line 345), so each replica chooses its vote nondeterministically.
model TwoPhaseCommitMajority
  cites "Rust分布式系统深度分析 2025版", "prepare_phase"
  cites "Rust分布式系统深度分析 2025版", "strong_put, commit_phase, abort_phase"

param Replicas = 3
/// False: the code as written. True: the fixed version, which requires all replicas instead of a majority.
param Unanimous = False

type Vote = Working | Prepared | Committed | Aborted

message Prepare from Coordinator to Replica
message Yes from Replica to Coordinator
message Refuse from Replica to Coordinator
message Commit from Coordinator to Replica
message Abort from Coordinator to Replica
message Done from Replica to Coordinator
network unordered capacity 1 overflow block  // one call at a time: the coordinator awaits each response

process Coordinator as coordinator {
  volatile node: 1..Replicas = 1  // the loop variable
  volatile preparedCount: 0..Replicas = 0
  volatile answered: Bool = False

  task strongPut {
    step start { callPrepare() }
    step prepare when answered {
      answered := False
      if node < Replicas { node += 1; callPrepare(); goto prepare }  // prepare_phase, line 263: for each node in turn
      node := 1
      if enough { callCommit(); goto commit }  // strong_put, line 147: the phase returned true
      callAbort()  // strong_put, line 149: it returned false
      goto abort
    }
    step commit when answered {
      answered := False
      if node < Replicas { node += 1; callCommit(); goto commit }  // commit_phase, line 275: for each node
      goto done  // commit_phase, line 278; strong_put, line 154
    }
    step abort when answered {
      answered := False
      if node < Replicas { node += 1; callAbort(); goto abort }  // abort_phase, line 283: for each node
      goto done  // abort_phase, line 286; strong_put, line 151
    }
  }

  procedure callPrepare() { send Prepare to Replica[node] }  // prepare_phase, line 264: prepare_node(…).await
  procedure callCommit() { send Commit to Replica[node] }  // commit_phase, line 276: regardless of the replica's vote
  procedure callAbort() { send Abort to Replica[node] }  // abort_phase, line 284

  // prepare_phase, line 270: prepared_count > nodes.len() / 2. Fix: require all replicas.
  define enough = if Unanimous then preparedCount = Replicas else preparedCount > Replicas div 2

  on Yes {
    preparedCount += 1  // prepare_phase, line 265
    answered := True
  }
  on Refuse { answered := True }  // prepare_phase, line 264: the call returned false
  on Done { answered := True }
}

process Replica as r[1..Replicas] ordered {
  durable vote: Vote = Working

  on Prepare { vote := Prepared; reply Yes }  // prepare_node, line 345: the replica votes yes
  on Prepare { vote := Aborted; reply Refuse }  // or it refuses and aborts the transaction locally
  on Commit { vote := Committed; reply Done }  // commit_node, line 349
  on Abort { vote := Aborted; reply Done }  // abort_node, line 353
}

/// No replica commits a transaction that another has aborted (the theory's Atomicity). The majority rule violates this.
invariant Agreement cites "Rust分布式系统深度分析 2025版", "prepare_phase": ∀ p, q ∈ Replica:
  ¬(p.vote = Committed ∧ q.vote = Aborted)

satisfies Transactions with {
  Participant = Replica,
  outcome = { r: match r.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for r in Replica },
  agreed = { r for r in Replica where r.vote ∈ {Prepared, Committed} }
}
fair weak Coordinator, Replica
reachable Commits: ∀ r ∈ Replica: r.vote = Committed
reachable Aborts: ∀ r ∈ Replica: r.vote = Aborted
terminal when coordinator at done

/// The intended behaviour: all replicas prepare and commit.
run everybodyIsPrepared {
  coordinator.start
  deliver Prepare from coordinator to r1; deliver Yes from r1 to coordinator; coordinator.prepare
  deliver Prepare from coordinator to r2; deliver Yes from r2 to coordinator; coordinator.prepare
  deliver Prepare from coordinator to r3; deliver Yes from r3 to coordinator; coordinator.prepare
  deliver Commit from coordinator to r1; deliver Done from r1 to coordinator; coordinator.commit
  deliver Commit from coordinator to r2; deliver Done from r2 to coordinator; coordinator.commit
  deliver Commit from coordinator to r3; deliver Done from r3 to coordinator; coordinator.commit
  expect ∀ r ∈ Replica: r.vote = Committed
}

/// No replica is prepared, so both the original and the fixed version abort.
run everybodyRefuses {
  coordinator.start
  deliver Prepare from coordinator to r1; deliver Refuse from r1 to coordinator; coordinator.prepare
  deliver Prepare from coordinator to r2; deliver Refuse from r2 to coordinator; coordinator.prepare
  deliver Prepare from coordinator to r3; deliver Refuse from r3 to coordinator; coordinator.prepare
  deliver Abort from coordinator to r1
  expect ∀ r ∈ Replica: r.vote = Aborted
}

check default { } expect violates Agreement
check twin { Unanimous = True } expect holds
check eight { Replicas = 8, Unanimous = True } expect holds, states 3803
