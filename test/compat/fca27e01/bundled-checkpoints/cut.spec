use "../../../../models/two-phase-commit.spec"

/// Two constraints cut steps, both before and after the checkpoint.
model Cut from TwoPhase
param MaxAborted = 1
param MaxReady = 1
constraint len({ r for r in ResourceManager where r.vote = Aborted }) ≤ MaxAborted
constraint len(coordinator.prepared) ≤ MaxReady
check default { Managers = 4 } checks Atomicity expect holds
