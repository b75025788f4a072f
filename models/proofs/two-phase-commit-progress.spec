use "../two-phase-commit.spec"

/// A proof that every resource manager of two-phase commit decides, for any number of them, and after any finite number of
/// crashes and partitions.
///
/// After the last fault, every process restarts and every partition heals. An undecided coordinator can always abort, so
/// it decides. Its decision is then in the network, where it stays, and each resource manager eventually receives it.
///
/// The restarts are necessary: the check `blocks` of two-phase-commit.spec has a coordinator that stays down.
model TwoPhaseProgress from TwoPhase
  cites "Gray & Lamport, TODS 2006", "§3"

/// The proof covers every value of these budgets. With `any` instead, faults could prevent a delivery forever.
param Crashes = 1
param Partitions = 1

/// The coordinator decides and broadcasts in one step, so no crash leaves a decision unsent.
lemma DecisionIsSent: ∀ r ∈ ResourceManager:
  ∧ coordinator.committed ∨ coordinator.decision = Committed → sent(Commit to r)
  ∧ coordinator.decision = Aborted → sent(Abort to r)

proof default { crash.total = Crashes, crash.atOnce = any, partition.total = Partitions, partition.atOnce = any }
  proves Termination, deadlock

check default { Managers = 2, crash.total = Crashes, partition.total = Partitions } expect holds
