use "../../spec/transactions.spec"

/// Two-phase commit as the document sketches it: `prepare` visits the participants one by one and stops at the first that does
/// not say that it is prepared; `commit` visits them and stops at the first call that fails. So after an error some are
/// committed and the others are not, and nobody visits those again. And where `prepare` gives up, nobody tells those that are
/// prepared already: they hold what they hold for ever.
///
/// The comments name the line of the document that a statement stands for. Each call that is awaited is one step. A call may
/// fail before it reaches the participant, or after.
model TwoPhaseCommitError
  cites "分布式系统深度分析", "两阶段提交 (2PC)"

param Participants = 3
/// False: as it is written. True: the twin, in which the named lines call again, and tell those that are prepared.
param GoesOn = False

type Vote = Working | Prepared | Committed | Aborted
type State = Initial | Prepared | Committed | Aborted
type Answer = Yes | No | Error

process Participant as p[1..Participants] ordered {
  shared vote: Vote = Working
}

process Coordinator as coordinator {
  volatile state_: State = Initial
  volatile next: 1..Participants = 1  // the loops' variable

  task twoPhaseCommit {
    step prepare {
      let p = Participant[next]  // prepare, line 190: for each participant
      pick answer in Answer, reached in Bool
      require answer = Error ∨ reached
      // send_prepare, line 191: prepared, or not; an error may come before or after.
      if reached { p.vote := if answer = No then Aborted else Prepared }
      // prepare, lines 194 and 198: all_prepared is false, and the loop is left.
      if answer ≠ Yes {
        state_ := Aborted  // prepare, line 208
        next := 1
        // prepare, line 209: Err, and nothing else is done. The twin differs here …
        if ¬GoesOn { goto done }
        goto abort  // ours: only the twin does it
      }
      if next < Participants { next += 1; goto prepare }  // prepare, line 192: continue
      state_ := Prepared  // prepare, line 205
      next := 1
      goto commit  // prepare, line 206: Ok(()), and the caller goes on with commit
    }
    step commit {
      let p = Participant[next]  // commit, line 218: for each participant
      pick fails in Bool, reached in Bool
      require fails ∨ reached
      if reached { p.vote := Committed }  // send_commit, line 219
      if fails {
        // commit, line 219: `?` ends the function. … and here: two lines, and nowhere else.
        if ¬GoesOn { goto done }
        goto commit  // ours: only the twin does it
      }
      if next < Participants { next += 1; goto commit }  // commit, line 218
      state_ := Committed  // commit, line 222
      goto done  // commit, line 223
    }
    step abort {
      let p = Participant[next]  // ours: only the twin comes here
      p.vote := Aborted  // ours
      if next < Participants { next += 1; goto abort }  // ours
      goto done  // ours
    }
  }
}

/// When the coordinator has returned, all have committed, or nobody has.
invariant AllOrNothing cites "分布式系统深度分析", "两阶段提交 (2PC)":
  coordinator at done → (∀ p ∈ Participant: p.vote = Committed) ∨ (∀ p ∈ Participant: p.vote ≠ Committed)
/// And nobody waits for it any more.
invariant NobodyWaits: coordinator at done → ∀ p ∈ Participant: p.vote ≠ Prepared

satisfies Transactions only { Atomicity, Consent, Durability } with {
  Participant = Participant,
  outcome = { p: match p.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for p in Participant },
  agreed = { p for p in Participant where p.vote ∈ {Prepared, Committed} }
}
reachable Commits: coordinator.state_ = Committed
reachable Aborts: coordinator.state_ = Aborted ∧ coordinator at done
terminal when coordinator at done

/// What the sketch is meant to do: all are prepared, and all commit.
run allCommit {
  coordinator.prepare with { answer: Yes, reached: True }
  coordinator.prepare with { answer: Yes, reached: True }
  coordinator.prepare with { answer: Yes, reached: True }
  coordinator.commit with { fails: False, reached: True }
  coordinator.commit with { fails: False, reached: True }
  coordinator.commit with { fails: False, reached: True }
  expect coordinator.state_ = Committed ∧ ∀ p ∈ Participant: p.vote = Committed
}

check default { } expect violates AllOrNothing
check waits { } expect violates NobodyWaits
/// Nobody aborts what another has committed, all the same: whoever is not committed waits.
check atomic { } checks Atomicity, Consent, Durability expect holds
check twin { GoesOn = True } expect holds
