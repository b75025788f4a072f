use "../node_modules/lockstep/released/39a60717/models/two-phase-commit.spec"

/// Selects a release that has no text of its own in the package.
model Mine from TwoPhase
check default { Managers = 2, crash.total = any } checks Atomicity expect holds
