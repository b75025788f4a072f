use "two-phase-commit.spec"

/// Benchmark: two-phase commit with an invariant that fails only in the last levels.
model TwoPhaseCommitViolated from TwoPhaseCommit

invariant SomeoneWaits: ∃ r ∈ ResourceManager: r.vote ≠ Committed

check default { } expect violates SomeoneWaits
