/// A saga as written in Day 49, "Transaction implementation" (see docs/sources.md). Actions run in sequence. When one fails,
/// `compensate_actions` receives the completed actions in execution order and is awaited with `?`. Compensation therefore runs
/// forwards and stops at its first failure, so a saga can be reported as failed while some of its actions remain in effect.
///
/// Line numbers refer to that article. Each `.await` ends a step. The source
/// omits the body of `compensate_actions`. The model assumes that it iterates
/// over the given list in order and, like its caller, returns at the first error.
model ExecuteSaga
  cites "Day 49: 高级分布式系统语义分析", "execute_saga"
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"

param Actions = 3
/// False: the code as written. True: the fixed version, which compensates in reverse order and retries failures.
param Backwards = False

type Action = 1..Actions

/// Which actions are in effect.
state done_: Map<Action, Bool> = { i: False for i in Action }

process Saga as saga {
  volatile executed: Seq<Action, Actions> = []  // execute_saga, line 1274
  volatile next: 1..Actions+1 = 1  // the loop variable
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
      // compensate_actions, line 1283: starts with the first action in the list. Fix 1 of 2: start with the last.
      let index = if Backwards then len(executed) else 1
      pick works in Bool  // compensate_actions, line 1283: Ok or Err
      if works {
        done_[executed[index]] := False  // compensate_actions, line 1283
        executed := if index = 1 then tail(executed) else executed[1..index-1]  // compensate_actions, line 1283: advance
      }
      // execute_saga, line 1283: `?` returns at the first error. Fix 2 of 2: retry.
      if ¬works ∧ ¬Backwards { goto done }
      if executed = [] { goto done }  // execute_saga, line 1284
      goto compensate  // compensate_actions, line 1283
    }
  }
}

/// Garcia-Molina & Salem (1987), §1: the actions in effect always form a prefix T1 … Tj, so compensation must run backwards.
invariant PrefixInEffect cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ i, j ∈ Action:
  i < j ∧ done_[j] → done_[i]
/// A failed saga leaves no action in effect.
invariant AllOrNothing cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1":
  saga at done ∧ saga.failed → ∀ i ∈ Action: ¬done_[i]
fair weak Saga
reachable Completes: ∀ i ∈ Action: done_[i]
reachable Compensated: saga at done ∧ saga.failed ∧ ∀ i ∈ Action: ¬done_[i]
terminal when saga at done

/// The intended behaviour: the second action fails, and the first is compensated.
run compensatesOne {
  saga.execute with { works: True }
  saga.execute with { works: False }
  saga.compensate with { works: True }
  expect saga at done ∧ ∀ i ∈ Action: ¬done_[i]
}

check default { } expect violates PrefixInEffect
/// Compensation stops at its first failure.
check stops { } expect violates AllOrNothing
check twin { Backwards = True } expect holds
