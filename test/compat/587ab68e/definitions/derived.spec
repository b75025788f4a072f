use "replaced.spec"
model Derived from Mine
invariant Applied: ∀ s ∈ Server: s.lastApplied ≤ s.commitIndex
