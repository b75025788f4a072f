use "../two-phase-commit.spec"

/// Two-phase commit (`two-phase-commit.spec`) with a coordinator that tells the managers to commit without having forced the
/// commit record to its log. When it fails and comes back, it finds no decision and presumes an abort: Mohan, Lindsay and
/// Obermarck (TODS 1986) let everything be presumed but this. One manager is committed, and the other aborted.
model ForgottenCommit from TwoPhase
  cites "Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database Management System, TODS 1986", "presumed abort"

process Coordinator {
  /// The bug: it commits when everybody is prepared, and tells everybody, but does not write it down.
  replace action commit when decision = Open ∧ prepared = ResourceManager {
    decision := Committed
    broadcast Commit
  }
}

check default { crash.total = 1 } expect violates Atomicity
