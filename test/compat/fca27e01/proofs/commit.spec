use "../node_modules/lockstep/models/two-phase-commit.spec"

model MyCommit from TwoPhase
invariant Logged: ∀ r ∈ ResourceManager: r.vote = Committed → coordinator.committed
check default { Managers = 2 } expect holds
