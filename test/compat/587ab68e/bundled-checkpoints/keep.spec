use "../../../../models/raft.spec"
model Keep from Raft
invariant Terms: ∀ s ∈ Server: s.currentTerm ≤ MaxTerm
check default { Servers = 2, MaxLog = 2, restart.total = 0, loss.total = 0 } expect holds
