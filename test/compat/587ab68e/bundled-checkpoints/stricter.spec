use "keep.spec"
model Stricter from Keep
invariant Applied: ∀ s ∈ Server: s.lastApplied ≤ s.commitIndex
check default { Servers = 2, MaxLog = 2, restart.total = 0, loss.total = 0 } expect holds
