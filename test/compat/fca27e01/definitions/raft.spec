use "../node_modules/lockstep/models/raft.spec"

model Mine from Raft
step invariant Rises: ∀ s ∈ Server: s.currentTerm ≥ old(s.currentTerm)
check small { Servers = 2, MaxTerm = 1, restart.total = 0, loss.total = 0 } expect holds
