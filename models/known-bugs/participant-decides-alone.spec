use "../two-phase-commit.spec"

/// Two-phase commit (`two-phase-commit.spec`) in which a prepared resource manager aborts unilaterally when it times out
/// waiting for the decision. Between its vote and the decision, a participant is in its uncertainty period and must not decide
/// either way (Bernstein, Hadzilacos and Goodman, 1987, §7.4). As a result, one resource manager commits and another aborts.
model ParticipantDecidesAlone from TwoPhase
  cites "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987", "§7.3, §7.4"

process ResourceManager {
  /// The bug: a resource manager may abort on a timeout even after it has voted yes.
  replace action chooseToAbort when vote ∈ {Working, Prepared} { vote := Aborted }
}

/// r2 times out and aborts while the Commit message is in flight.
run aTimeOutTooLate {
  r1.prepare; r2.prepare; r3.prepare
  deliver Ready from r1 to coordinator
  deliver Ready from r2 to coordinator
  deliver Ready from r3 to coordinator
  coordinator.commit
  deliver Commit from coordinator to r1
  r2.chooseToAbort
  expect r1.vote = Committed ∧ r2.vote = Aborted
}

check default { } expect violates Atomicity
