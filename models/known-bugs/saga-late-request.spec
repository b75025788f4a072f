use "../saga.spec"

/// Sagas (`saga.spec`) with a service that keeps no mark of a compensation that had nothing to undo. A request that was late
/// and arrives after its compensation is then carried out: what it did stays for ever, although the saga is aborted. That a
/// message may come late, twice, and after what it should precede is what Helland asks every recipient to be prepared for
/// (CIDR 2007, §5).
model SagaLateRequest from Saga
  cites "Helland, Life beyond Distributed Transactions, CIDR 2007", "§5"

process Service {
  /// The bug: Ci undoes Ti if it was done. If it was not, then nothing is to be done and nothing remembered.
  replace on Compensate from saga_ {
    if outcome[saga_] = Done { free += 1; outcome[saga_] := Compensated }
    reply Undone
  }
}

/// T1's request is still on its way when C1 has answered; then it arrives.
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
