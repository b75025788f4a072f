use "../two-phase-commit.spec"

/// A proof of the safety of two-phase commit, and that it implements transaction commit, for any number of resource
/// managers, and with any crashes and partitions.
///
/// The commit record decides. The coordinator writes it only if all resource managers are prepared and it has sent no
/// Abort, and sends Abort only if there is no record. A prepared resource manager only follows the coordinator.
model TwoPhaseProof from TwoPhase
  cites "Gray & Lamport, TODS 2006", "§3"
  cites "分布式架构理论", "§5.1"

/// A resource manager that has sent Ready aborts only after an Abort was sent.
lemma ReadyIsBinding: ∀ r ∈ ResourceManager: sent(Ready from r) → r.vote ≠ Working ∧ (r.vote = Aborted → sent(Abort))
lemma PreparedAreReady: ∀ r ∈ coordinator.prepared: sent(Ready from r)

/// A crash never forgets a decision to commit.
lemma DecisionIsLogged: coordinator.committed ⇔ coordinator.decision = Committed
/// A crash forgets a decision to abort, but the restart makes it again.
lemma AbortIsFinal using LoggedIsUnanimous, DecisionIsLogged:
  sent(Abort) ∧ up(coordinator) → coordinator.decision = Aborted
lemma LoggedIsUnanimous using PreparedAreReady, DecisionIsLogged, AbortIsFinal:
  coordinator.committed → ¬sent(Abort) ∧ ∀ r ∈ ResourceManager: sent(Ready from r)

lemma CommitIsLogged: sent(Commit) → coordinator.committed
lemma CommittedWereTold: ∀ r ∈ ResourceManager: r.vote = Committed → sent(Commit)

proof default { crash.total = any, crash.atOnce = any, partition.total = any, partition.atOnce = any }

check default { Managers = 2, crash.total = 1 } expect holds
