use "peterson.spec"

/// Benchmark: starvation freedom of Peterson's filter lock. The state graph is cyclic, and each process is checked separately.
model PetersonLive from PetersonFilter

fair weak Process
property NobodyStarves: ∀ p ∈ Process: □ ◇ p at critical

check default { } expect holds
check six { N = 6 } expect holds
