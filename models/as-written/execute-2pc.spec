use "../../spec/transactions.spec"

/// The transaction manager's two-phase commit as the document sketches it. It looks at what `commit_all` returns, and where some
/// commits have failed it calls `compensate_failed_commits` and reports a partial commit: what has been committed stays so, and
/// the rest is undone.
///
/// The comments name the line of the document that a statement stands for. Each `.await` ends a step. What the coordinator's calls
/// do is not shown: `prepare_all` and `commit_all` are read as visits of everybody, `compensate_failed_commits` as undoing what
/// was to be committed and was not. A call that fails as a whole (`?`) ends the function.
model Execute2pc
  cites "Day 49: 高级分布式系统语义分析", "execute_2pc"
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"

param Participants = 3
/// False: as it is written. True: the twin, in which the named line completes what has failed.
param Completes = False

type Vote = Working | Prepared | Committed | Aborted

process Participant as p[1..Participants] {
  shared vote: Vote = Working
}

process Manager as manager {
  volatile failed: Set<Participant> = {}  // the results of commit_all that say that they have not committed

  task execute2pc {
    step prepareAll {
      pick able in subsets(Participant)  // prepare_all, line 1250: some can commit
      for p in Participant { p.vote := if p ∈ able then Prepared else Aborted }  // prepare_all, line 1250
      if able ≠ Participant { goto rollbackAll }  // execute_2pc, line 1252
    }
    step commitAll {
      pick committed in subsets(Participant)  // commit_all, line 1254: some commit, some fail
      for p in committed { p.vote := Committed }  // commit_all, line 1254
      failed := Participant ∖ committed  // execute_2pc, line 1256
      if failed = {} { goto done }  // execute_2pc, line 1257
    }
    step compensate {
      // execute_2pc, line 1263: what has not committed is undone. The twin differs here and nowhere else.
      let outcome = if Completes then Committed else Aborted
      for p in failed { p.vote := outcome }  // compensate_failed_commits, line 1263
      goto done  // execute_2pc, line 1264
    }
    step rollbackAll {
      for p in Participant { p.vote := Aborted }  // rollback_all, line 1268
      goto done  // execute_2pc, line 1269
    }
  }
}

satisfies Transactions with {
  Participant = Participant,
  outcome = { p: match p.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for p in Participant },
  agreed = { p for p in Participant where p.vote ∈ {Prepared, Committed} }
}
fair weak Manager
reachable Commits: ∀ p ∈ Participant: p.vote = Committed
reachable PartialCommit: manager at compensate
reachable Aborts: ∀ p ∈ Participant: p.vote = Aborted
terminal when manager at done

/// What the sketch is meant to do.
run allCommit {
  manager.prepareAll with { able: {p1, p2, p3} }
  manager.commitAll with { committed: {p1, p2, p3} }
  expect manager at done ∧ ∀ p ∈ Participant: p.vote = Committed
}

check default { } expect violates Atomicity
check twin { Completes = True } expect holds
