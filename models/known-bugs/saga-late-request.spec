use "../saga.spec"

/// Sagas (`saga.spec`) with a service that keeps no record of a compensation that had nothing
/// to undo. A delayed request that arrives after its own compensation is then executed, and its
/// effect is permanent even though the saga has aborted. Helland (CIDR 2007, §5) requires every
/// recipient to tolerate messages that are delayed, duplicated or delivered out of order.
model SagaLateRequest from Saga
  cites "Helland, Life beyond Distributed Transactions, CIDR 2007", "§5"

process Service {
  /// The bug: if Ti has not run, Ci does nothing and leaves no record that would block a late Ti.
  replace on Compensate from saga_ {
    if outcome[saga_] = Done { free += 1; outcome[saga_] := Compensated }
    reply Undone
  }
}

/// The request for T1 is still in flight when C1 completes, and is executed afterwards.
run doneAfterItWasCompensated {
  saga1.beginTransaction
  saga1.abortSaga
  saga1.compensate
  deliver Compensate from saga1 to t1
  deliver Undone from t1 to saga1
  saga1.endCompensation
  deliver Execute from saga1 to t1 with { possible: True }
  expect saga1.status = Aborted ∧ t1.free = 0
}

check default { InFlight = 2, Sagas = 1 } expect violates AllOrNothing
