use "../node_modules/lockstep/released/587ab68e/models/raft.spec"

/// Selects an earlier text, and declares a name that the current one has.
model Mine from Raft
define BatchSize = 2
invariant Short: ∀ s ∈ Server: len(s.log) ≤ BatchSize
check default { Servers = 2, restart.total = 0, loss.total = 0 } checks Short expect holds
