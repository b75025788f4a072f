use "../../spec/transactions.spec"

/// Two-phase commit as written in Systems Analysis, "Two-phase commit" (see docs/sources.md). `prepare` calls the
/// participants in order and stops at the first that does not vote yes. `commit` calls them in order and stops at the
/// first error, which leaves some participants committed and never contacts the rest again. When `prepare` fails, the
/// participants that are already prepared get no abort message and hold their resources forever.
///
/// Line numbers refer to that article. Each awaited call is one step.
/// A call may fail either before or after it reaches the participant.
model TwoPhaseCommitError
  cites "分布式系统深度分析", "两阶段提交 (2PC)"

param Participants = 3
/// False: the code as written. True: the fixed version, which retries failed commits and sends aborts to the participants.
param GoesOn = False

type Vote = Working | Prepared | Committed | Aborted
type State = Initial | Prepared | Committed | Aborted
type Answer = Yes | No | Error

process Participant as p[1..Participants] ordered {
  shared vote: Vote = Working
}

process Coordinator as coordinator {
  volatile state_: State = Initial
  volatile next: 1..Participants = 1  // the loop variable

  task twoPhaseCommit {
    step prepare {
      let p = Participant[next]  // prepare, line 190: for each participant
      pick answer in Answer, reached in Bool
      require answer = Error ∨ reached
      // send_prepare, line 191: the participant votes yes or no. An error may occur before or after it votes.
      if reached { p.vote := if answer = No then Aborted else Prepared }
      // prepare, lines 194 and 198: sets all_prepared to false and leaves the loop.
      if answer ≠ Yes {
        state_ := Aborted  // prepare, line 208
        next := 1
        // prepare, line 209: returns Err and does nothing else. Fix 1 of 2: abort all participants.
        if ¬GoesOn { goto done }
        goto abort  // model only: part of the fix
      }
      if next < Participants { next += 1; goto prepare }  // prepare, line 192: continue
      state_ := Prepared  // prepare, line 205
      next := 1
      goto commit  // prepare, line 206: Ok(()), after which the caller calls commit
    }
    step commit {
      let p = Participant[next]  // commit, line 218: for each participant
      pick fails in Bool, reached in Bool
      require fails ∨ reached
      if reached { p.vote := Committed }  // send_commit, line 219
      if fails {
        // commit, line 219: `?` returns at the first error. Fix 2 of 2: retry.
        if ¬GoesOn { goto done }
        goto commit  // model only: part of the fix
      }
      if next < Participants { next += 1; goto commit }  // commit, line 218
      state_ := Committed  // commit, line 222
      goto done  // commit, line 223
    }
    step abort {
      let p = Participant[next]  // model only: this step is part of the fix
      p.vote := Aborted  // model only
      if next < Participants { next += 1; goto abort }  // model only
      goto done  // model only
    }
  }
}

/// When the coordinator returns, either all participants have committed or none has.
invariant AllOrNothing cites "分布式系统深度分析", "两阶段提交 (2PC)":
  coordinator at done → (∀ p ∈ Participant: p.vote = Committed) ∨ (∀ p ∈ Participant: p.vote ≠ Committed)
/// When the coordinator returns, no participant is still waiting for the decision.
invariant NobodyWaits: coordinator at done → ∀ p ∈ Participant: p.vote ≠ Prepared

satisfies Transactions only { Atomicity, Consent, Durability } with {
  Participant = Participant,
  outcome = { p: match p.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for p in Participant },
  agreed = { p for p in Participant where p.vote ∈ {Prepared, Committed} }
}
reachable Commits: coordinator.state_ = Committed
reachable Aborts: coordinator.state_ = Aborted ∧ coordinator at done
terminal when coordinator at done

/// The intended behaviour: all participants prepare and commit.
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
/// Atomicity still holds: participants that miss the commit block, but never abort.
check atomic { } checks Atomicity, Consent, Durability expect holds
check twin { GoesOn = True } expect holds
