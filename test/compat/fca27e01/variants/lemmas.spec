use "../node_modules/lockstep/models/proofs/two-phase-commit.spec"

/// Names the lemmas of a bundled proof, and adds a ghost to an inherited action.
model Mine from TwoPhaseProof
process ResourceManager {
  ghost promised: Bool = False
  after prepare { promised := True }
}
lemma Logged using CommitIsLogged, CommittedWereTold: ∀ r ∈ ResourceManager: r.vote = Committed → coordinator.committed
lemma Promised: ∀ r ∈ ResourceManager: r.vote = Prepared → r.promised
proof default { } proves Logged
check default { Managers = 2 } checks Logged, Promised, ReadyIsBinding expect holds
