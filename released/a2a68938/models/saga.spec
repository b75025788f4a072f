use "../spec/transactions.spec"
use "../spec/eventual.spec"

/// Sagas (Garcia-Molina and Salem, SIGMOD 1987). A long-lived transaction is a sequence T1, T2, … Tn of short
/// transactions that commit one at a time, and each Ti has a compensating transaction Ci. A saga either runs T1 … Tn,
/// or runs T1 … Tj followed by Cj … C1. Sagas are not isolated: other sagas can see the intermediate states.
///
/// The paper has a single database. Here each Ti and Ci runs at a separate service, over a network that can lose and
/// duplicate messages, so requests are retried and each service deduplicates them per saga. The coordinator (the
/// paper's saga execution component) keeps a log and resumes from it after a crash.
model Saga
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"
  cites "分布式架构理论", "§5.1"
  cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1, §2, §4"

/// n: the number of transactions in a saga.
param Steps = 2
param Sagas = 2
/// The capacity of each service, such as seats on a flight or hotel rooms. Ti reserves one unit, and Ci releases it.
param Places = 1
/// The maximum number of messages in flight.
param InFlight = 1

type Status = Running | Compensating | Committed | Aborted
/// A service's record of a saga.
type Outcome = Unknown | Done | Refused | Compensated

message Execute from Coordinator to Service
message Executed from Service to Coordinator
message Refuse from Service to Coordinator
message Compensate from Coordinator to Service
message Undone from Service to Coordinator

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

process Coordinator as saga[1..Sagas] {
  // The saga log (§4). Each record reaches stable storage before any message is sent.
  durable status: Status = Running
  durable begun: 0..Steps = 0  // the last "begin transaction" record, less the compensated transactions
  durable ended: 0..Steps = 0  // the last "end transaction" record

  // --------------------------------------------------------------------------------------- §1: T1, T2, … Tn

  /// The next transaction begins once the previous one has ended. The coordinator logs this before sending the request.
  action beginTransaction when status = Running ∧ begun = ended ∧ begun < Steps {
    begun += 1
    send Execute to Service[begun]
  }

  /// The request or the response may be lost, so the coordinator retries, including after a crash.
  action retry when status = Running ∧ ended < begun { send Execute to Service[begun] }

  on Executed from service {
    if status = Running ∧ index(service) = begun { ended := begun }
  }

  /// §2, end-saga.
  action endSaga when status = Running ∧ ended = Steps { status := Committed }

  // ---------------------------------------------------------------------------- §4: backward recovery, Cj … C1

  /// A transaction was refused, so the earlier ones must be compensated.
  on Refuse from service {
    if status = Running ∧ index(service) = begun {
      status := Compensating
      begun -= 1
    }
  }

  /// §2, abort-saga: a user request or a timeout. The coordinator may not know whether the latest transaction has run.
  action abortSaga when status = Running { status := Compensating }

  /// §4: compensations run in reverse order. Each is retried until it succeeds, because it must not be abandoned.
  action compensate when status = Compensating ∧ begun > 0 { send Compensate to Service[begun] }

  on Undone from service {
    if status = Compensating ∧ index(service) = begun { begun -= 1 }
  }

  action endCompensation when status = Compensating ∧ begun = 0 { status := Aborted }
}

process Service as t[1..Steps] ordered {
  durable outcome: Map<Coordinator, Outcome> = { c: Unknown for c in Coordinator }
  durable free: 0..Places = Places

  /// Ti runs at most once, even if the request is repeated. The service may refuse it for lack of capacity or for any other reason.
  on Execute from saga_ {
    if outcome[saga_] = Unknown {
      pick possible in Bool
      outcome[saga_] := if possible ∧ free > 0 then Done else Refused
      if outcome[saga_] = Done { free -= 1 }
    }
    if outcome[saga_] = Done { reply Executed } else { reply Refuse }
  }

  /// Ci undoes Ti if it has run. Otherwise it blocks Ti, so that a delayed request is refused.
  on Compensate from saga_ {
    if outcome[saga_] = Done { free += 1 }
    outcome[saga_] := Compensated
    reply Undone
  }
}

fault crash { total: 1 }
fault loss
fault duplication { total: 0 }

/// §1: the transactions of a saga that are in effect always form a prefix T1 … Tj. They therefore run in order and are
/// compensated in reverse order.
invariant PrefixInEffect cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ c ∈ Coordinator, t, u ∈ Service:
  t < u ∧ u.outcome[c] = Done → t.outcome[c] = Done

/// §1: a committed saga has all of T1 … Tn in effect, and an aborted saga has none.
invariant AllOrNothing cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ c ∈ Coordinator, t ∈ Service:
  (c.status = Committed → t.outcome[c] = Done) ∧ (c.status = Aborted → t.outcome[c] ≠ Done)

/// Each transaction takes effect at most once and is undone at most once, even if requests are repeated.
invariant ExactlyOnce: ∀ t ∈ Service: t.free = Places - count(c in Coordinator where t.outcome[c] = Done)

/// A saga is atomic once it has ended, and counts as undecided until then. The Consent axiom does not apply, because
/// the first services commit before the later ones have been asked.
satisfies Transactions only { Atomicity, Durability, Termination } for (c in Coordinator) with {
  Participant = Service,
  outcome = {
    t: if c.status ∈ {Running, Compensating} then Undecided else if t.outcome[c] = Done then Committed else Aborted
    for t in Service
  },
  agreed = { t for t in Service where t.outcome[c] = Done }
}

/// Every saga eventually commits or aborts.
satisfies Base with {
  Request = Coordinator,
  asked = Coordinator,
  answered = { c for c in Coordinator where c.status ∈ {Committed, Aborted} }
}

/// Enabled coordinator steps and restarts eventually happen, and a message sent infinitely often is delivered infinitely often.
fair weak Coordinator.beginTransaction, Coordinator.retry, Coordinator.endSaga
fair weak Coordinator.compensate, Coordinator.endCompensation, restart
fair strong deliver Execute for each from, to
fair strong deliver Executed for each from, to
fair strong deliver Refuse for each from, to
fair strong deliver Compensate for each from, to
fair strong deliver Undone for each from, to

reachable Commits: ∃ c ∈ Coordinator: c.status = Committed
reachable CompensatesAll: ∃ c ∈ Coordinator: c.status = Aborted ∧ ∀ t ∈ Service: t.outcome[c] = Compensated
reachable EveryoneAborts: ∀ c ∈ Coordinator: c.status = Aborted
/// Sagas are not isolated: one saga's transaction can be refused because of another saga that is later compensated.
reachable NotIsolated: ∃ t ∈ Service, c, d ∈ Coordinator:
  t.outcome[c] = Refused ∧ t.outcome[d] = Compensated ∧ c.status = Aborted ∧ d.status = Aborted
terminal when ∀ c ∈ Coordinator: c.status ∈ {Committed, Aborted}

/// T1, T2, end-saga. One response is lost, and the request is retried.
run commits {
  saga1.beginTransaction
  deliver Execute from saga1 to t1 with { possible: True }
  lose Executed from t1 to saga1
  expect disabled saga1.beginTransaction
  saga1.retry
  deliver Execute from saga1 to t1
  expect t1.free = 0
  deliver Executed from t1 to saga1
  saga1.beginTransaction
  deliver Execute from saga1 to t2 with { possible: True }
  deliver Executed from t2 to saga1
  saga1.endSaga
  expect saga1.status = Committed
}

/// T1 succeeds and T2 is refused, so C1 runs.
run compensates {
  saga1.beginTransaction
  deliver Execute from saga1 to t1 with { possible: True }
  deliver Executed from t1 to saga1
  saga1.beginTransaction
  deliver Execute from saga1 to t2 with { possible: False }
  deliver Refuse from t2 to saga1
  expect disabled saga1.endCompensation
  saga1.compensate
  deliver Compensate from saga1 to t1
  expect t1.free = Places
  deliver Undone from t1 to saga1
  saga1.endCompensation
  expect saga1.status = Aborted
}

/// The coordinator crashes after beginning T1, and then compensates it although it never ran. The service now blocks T1.
run compensatesWhatWasNotDone {
  saga1.beginTransaction
  crash saga1
  lose Execute from saga1 to t1
  restart saga1
  saga1.abortSaga
  saga1.compensate
  deliver Compensate from saga1 to t1
  deliver Undone from t1 to saga1
  saga1.endCompensation
  expect saga1.status = Aborted ∧ t1.outcome[saga1] = Compensated
}

check default { InFlight = 2 } expect holds
/// Messages can be duplicated, and two can be in flight at once.
check doubled { Sagas = 1, InFlight = 2, duplication.total = 1 }
  checks PrefixInEffect, AllOrNothing, ExactlyOnce, Atomicity, Durability, Termination, deadlock
  expect holds
/// Three services, and three messages in flight.
check deep { Steps = 3, InFlight = 3, crash.total = 0 } expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { } expect holds
