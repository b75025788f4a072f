use "../spec/transactions.spec"
use "../spec/eventual.spec"

/// Sagas after Garcia-Molina and Salem (SIGMOD 1987): a long transaction is a sequence T1, T2, … Tn of short ones that
/// commit one by one, and each Ti has a compensating transaction Ci. A saga ends with T1 … Tn done, or with T1 … Tj done and
/// then Cj … C1, in reverse order. Other sagas see what happens in between: the whole is not isolated.
///
/// The database of the paper is distributed here: each Ti and Ci is done by a service of its own, over a network that loses
/// and doubles messages. So a request is repeated until it is answered, and a service remembers what it has done for whom.
/// The saga execution component, here the coordinator, writes a log and goes on from it after a failure.
model Saga
  cites "Day 49: 高级分布式系统语义分析", "分布式事务实现"
  cites "分布式架构理论", "§5.1"
  cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1, §2, §4"

/// The n of T1 … Tn.
param Steps = 2
param Sagas = 2
/// Ti takes one place at service i, and Ci gives it back: seats of a flight, rooms of a hotel.
param Places = 1
/// How many messages may be on their way at the same time.
param InFlight = 1

type Status = Running | Compensating | Committed | Aborted
/// What a service remembers of a saga.
type Outcome = Unknown | Done | Refused | Compensated

message Execute from Coordinator to Service
message Executed from Service to Coordinator
message Refuse from Service to Coordinator
message Compensate from Coordinator to Service
message Undone from Service to Coordinator

network unordered capacity InFlight overflow drop  // what does not fit is lost

process Coordinator as saga[1..Sagas] {
  // The log (§4): what it says is on stable storage before anything is sent.
  durable status: Status = Running
  durable begun: 0..Steps = 0  // the last "begin transaction", minus what has been compensated
  durable ended: 0..Steps = 0  // the last "end transaction"

  // --------------------------------------------------------------------------------------- §1: T1, T2, … Tn

  /// The next transaction begins when the one before has ended; the log says so first.
  action beginTransaction when status = Running ∧ begun = ended ∧ begun < Steps {
    begun += 1
    send Execute to Service[begun]
  }

  /// Request or answer may be lost: it asks again, also after a failure.
  action retry when status = Running ∧ ended < begun { send Execute to Service[begun] }

  on Executed from service {
    if status = Running ∧ index(service) = begun { ended := begun }
  }

  /// §2, end-saga.
  action endSaga when status = Running ∧ ended = Steps { status := Committed }

  // ---------------------------------------------------------------------------- §4: backward recovery, Cj … C1

  /// A transaction could not be done: those before it are compensated.
  on Refuse from service {
    if status = Running ∧ index(service) = begun {
      status := Compensating
      begun -= 1
    }
  }

  /// §2, abort-saga: the user's wish, or a time-out. Nobody knows whether the transaction that was begun last is done.
  action abortSaga when status = Running { status := Compensating }

  /// §4: the last one first, and again until it is done: a compensation may not be given up.
  action compensate when status = Compensating ∧ begun > 0 { send Compensate to Service[begun] }

  on Undone from service {
    if status = Compensating ∧ index(service) = begun { begun -= 1 }
  }

  action endCompensation when status = Compensating ∧ begun = 0 { status := Aborted }
}

process Service as t[1..Steps] ordered {
  durable outcome: Map<Coordinator, Outcome> = { c: Unknown for c in Coordinator }
  durable free: 0..Places = Places

  /// Ti: done once, however often it is asked for. It can be refused because nothing is left, and for reasons of its own.
  on Execute from saga_ {
    if outcome[saga_] = Unknown {
      pick possible in Bool
      outcome[saga_] := if possible ∧ free > 0 then Done else Refused
      if outcome[saga_] = Done { free -= 1 }
    }
    if outcome[saga_] = Done { reply Executed } else { reply Refuse }
  }

  /// Ci: undoes Ti if it was done. If it was not, then it is never done any more: a late request for it is refused.
  on Compensate from saga_ {
    if outcome[saga_] = Done { free += 1 }
    outcome[saga_] := Compensated
    reply Undone
  }
}

fault crash { of: Coordinator, total: 1 }
fault loss
fault duplication { total: 0 }

/// §1: what is in effect of a saga is always T1 … Tj for some j. So transactions are done in their order, and compensated in
/// the reverse order.
invariant PrefixInEffect cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ c ∈ Coordinator, t, u ∈ Service:
  t < u ∧ u.outcome[c] = Done → t.outcome[c] = Done

/// §1: all of T1 … Tn, or nothing that is not compensated.
invariant AllOrNothing cites "Garcia-Molina & Salem, Sagas, SIGMOD 1987", "§1": ∀ c ∈ Coordinator, t ∈ Service:
  (c.status = Committed → t.outcome[c] = Done) ∧ (c.status = Aborted → t.outcome[c] ≠ Done)

/// Each transaction takes effect once and is undone once, however often it is asked for.
invariant ExactlyOnce: ∀ t ∈ Service: t.free = Places - count(c in Coordinator where t.outcome[c] = Done)

/// A saga is atomic when it has ended; until then, its outcome is open. It does not ask for consent: the services that come
/// last have not been asked when the first ones commit.
satisfies Transactions only { Atomicity, Durability, Termination } for (c in Coordinator) with {
  Participant = Service,
  outcome = {
    t: if c.status ∈ {Running, Compensating} then Undecided else if t.outcome[c] = Done then Committed else Aborted
    for t in Service
  },
  agreed = { t for t in Service where t.outcome[c] = Done }
}

/// Every saga that was asked for is answered at last, with a commit or an abort.
satisfies Base with {
  Request = Coordinator,
  asked = Coordinator,
  answered = { c for c in Coordinator where c.status ∈ {Committed, Aborted} }
}

/// Whoever can go on does so; and a message that is sent again and again arrives again and again.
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
/// A transaction of one saga is refused because of another saga, which is compensated afterwards: sagas are not isolated.
reachable NotIsolated: ∃ t ∈ Service, c, d ∈ Coordinator:
  t.outcome[c] = Refused ∧ t.outcome[d] = Compensated ∧ c.status = Aborted ∧ d.status = Aborted
terminal when ∀ c ∈ Coordinator: c.status ∈ {Committed, Aborted}

/// T1, T2, end-saga; an answer is lost, and the request is repeated.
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

/// T1 is done and T2 refused: C1.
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

/// The coordinator fails with a transaction begun, and compensates it before it was done. The request comes late, and in vain.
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

check default { } expect holds
/// Messages that come twice, and one that comes while another is on its way.
check doubled { Sagas = 1, InFlight = 2, duplication.total = 1 }
  checks PrefixInEffect, AllOrNothing, ExactlyOnce, Atomicity, Durability, Termination, deadlock
  expect holds
/// Three services, and three messages on their way.
check deep { Steps = 3, InFlight = 3, crash.total = 0 } expect holds
