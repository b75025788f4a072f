/// The saga as the document sketches it: actions are executed one after the other, and when one fails, `compensate_actions` is
/// given the list of those that were done, in the order in which they were done. It is awaited with `?`. So compensation runs
/// forwards, and its first failure ends it: the saga is reported as failed, and some of it stays done.
///
/// The comments name the line of the document that a statement stands for. Each `.await` ends a step. The body of
/// `compensate_actions` is not shown: it is read as a visit of the list that it is given, which ends at the first error as the
/// function that calls it does.
model ExecuteSaga
  cites "Day 49: 高级分布式系统语义分析", "execute_saga"
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"

param Actions = 3
/// False: as it is written. True: the twin, in which the named lines go backwards, and try again.
param Backwards = False

type Action = 1..Actions

/// Which actions are in effect.
state done_: Map<Action, Bool> = { i: False for i in Action }

process Saga as saga {
  volatile executed: Seq<Action, Actions> = []  // execute_saga, line 1274
  volatile next: 1..Actions+1 = 1  // the loop's variable
  volatile failed: Bool = False

  task executeSaga {
    step execute {
      pick works in Bool  // execute_action, line 1277: Ok or Err
      if works {
        done_[next] := True  // execute_action, line 1277
        append next to executed  // execute_saga, line 1279
        next += 1  // execute_saga, line 1276: for each action
        if next > Actions { goto done }  // execute_saga, line 1289
        goto execute  // execute_saga, line 1276
      }
      failed := True  // execute_saga, line 1281
      if executed = [] { goto done }  // execute_saga, line 1284
    }
    step compensate {
      // compensate_actions, line 1283: the list as it was given, from its first. The twin differs here …
      let index = if Backwards then len(executed) else 1
      pick works in Bool  // compensate_actions, line 1283: Ok or Err
      if works {
        done_[executed[index]] := False  // compensate_actions, line 1283
        executed := if index = 1 then tail(executed) else executed[1..index-1]  // compensate_actions, line 1283: the next one
      }
      // execute_saga, line 1283: `?` ends it at the first error. … and here: two lines, and nowhere else.
      if ¬works ∧ ¬Backwards { goto done }
      if executed = [] { goto done }  // execute_saga, line 1284
      goto compensate  // compensate_actions, line 1283
    }
  }
}

/// Garcia-Molina & Salem (1987), §1: what is in effect is always T1 … Tj, so compensation goes backwards.
invariant PrefixInEffect cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ i, j ∈ Action:
  i < j ∧ done_[j] → done_[i]
/// A saga that has failed has left nothing.
invariant AllOrNothing cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1":
  saga at done ∧ saga.failed → ∀ i ∈ Action: ¬done_[i]
fair weak Saga
reachable Completes: ∀ i ∈ Action: done_[i]
reachable Compensated: saga at done ∧ saga.failed ∧ ∀ i ∈ Action: ¬done_[i]
terminal when saga at done

/// What the sketch is meant to do: the second action fails, and the first one is compensated.
run compensatesOne {
  saga.execute with { works: True }
  saga.execute with { works: False }
  saga.compensate with { works: True }
  expect saga at done ∧ ∀ i ∈ Action: ¬done_[i]
}

check default { } expect violates PrefixInEffect
/// It stops at its first failure.
check stops { } expect violates AllOrNothing
check twin { Backwards = True } expect holds
