use "peterson.spec"

/// Nobody starves in Peterson's filter, for measuring: the graph goes round for ever, and each process is a case by itself.
model PetersonLive from PetersonFilter

fair weak Process
property NobodyStarves: ∀ p ∈ Process: □ ◇ p at critical

check default { } expect holds
check six { N = 6 } expect holds
