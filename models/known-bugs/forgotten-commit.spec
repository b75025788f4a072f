use "../two-phase-commit.spec"

/// Two-phase commit (`two-phase-commit.spec`) with a coordinator that sends Commit without forcing the commit record to
/// its log. After a crash it finds no decision and presumes abort, so one resource manager commits and another aborts.
/// Presumed abort (Mohan, Lindsay and Obermarck, TODS 1986) depends on the commit record being forced.
model ForgottenCommit from TwoPhase
  cites "Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database Management System, TODS 1986", "presumed abort"

process Coordinator {
  /// The bug: the coordinator broadcasts Commit without logging the decision.
  replace action commit when decision = Open ∧ prepared = ResourceManager {
    decision := Committed
    broadcast Commit
  }
}

check default { crash.total = 1 } expect violates Atomicity
