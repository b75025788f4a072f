use "../two-phase-commit.spec"

/// Two-phase commit (`two-phase-commit.spec`) in which a manager that waits too long for the coordinator's decision aborts by
/// itself, although it has said that it is prepared. Between its vote and the decision a participant is uncertain, and may
/// decide neither way: Bernstein, Hadzilacos and Goodman (1987), §7.4. Here one manager is committed, and the other aborted.
model ParticipantDecidesAlone from TwoPhase
  cites "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987", "§7.3, §7.4"

process ResourceManager {
  /// The bug: it may refuse also after it has said that it is prepared, when the decision does not come.
  replace action chooseToAbort when vote ∈ {Working, Prepared} { vote := Aborted }
}

/// Uncertain for too long: r2 gives up, while the decision to commit is on its way.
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
