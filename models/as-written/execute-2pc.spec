use "../../spec/transactions.spec"

/// Two-phase commit as written in Day 49, "Transaction implementation" (see docs/sources.md). If `commit_all` reports
/// that some commits failed, the transaction manager calls `compensate_failed_commits` and returns a partial commit.
/// The participants that committed stay committed and the rest are rolled back, which violates atomicity.
///
/// Line numbers refer to that article. Each `.await` ends a step. The source omits the bodies of the coordinator's methods.
/// The model assumes that `prepare_all` and `commit_all` call every participant, and that `compensate_failed_commits` rolls
/// back the participants whose commit failed. A call that fails as a whole (`?`) ends the function.
model Execute2pc
  cites "Day 49: 高级分布式系统语义分析", "execute_2pc"
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"

param Participants = 3
/// False: the code as written. True: the fixed version, which completes the failed commits.
param Completes = False

type Vote = Working | Prepared | Committed | Aborted

process Participant as p[1..Participants] {
  shared vote: Vote = Working
}

process Manager as manager {
  volatile failed: Set<Participant> = {}  // the participants for which commit_all reported a failure

  task execute2pc {
    step prepareAll {
      pick able in subsets(Participant)  // prepare_all, line 1250: any subset may vote yes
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
      // execute_2pc, line 1263: rolls back the failed commits. Fix: complete them instead.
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

/// The intended behaviour: all participants commit.
run allCommit {
  manager.prepareAll with { able: {p1, p2, p3} }
  manager.commitAll with { committed: {p1, p2, p3} }
  expect manager at done ∧ ∀ p ∈ Participant: p.vote = Committed
}

check default { } expect violates Atomicity
check twin { Completes = True } expect holds
