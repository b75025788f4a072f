use "../node_modules/lockstep/models/raft.spec"

/// Sets the parameters that this release added.
model Mine from Raft
check default { Servers = 2, MaxLog = 2, BatchSize = 1, SingleSteps = 1, restart.total = 0, loss.total = 0 } expect holds
