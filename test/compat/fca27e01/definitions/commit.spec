use "../node_modules/lockstep/models/two-phase-commit.spec"

model Mine from TwoPhase
lemma Logged: ∀ r ∈ ResourceManager: r.vote = Committed → coordinator.committed
check recovers { Managers = 1, crash.total = 1 } expect holds
