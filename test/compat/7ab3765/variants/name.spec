use "../node_modules/lockstep/models/zab.spec"

/// Declares an invariant that the base later gained.
model Mine from Zab
invariant QuorumHeard: ∀ s ∈ Server: s.currentEpoch ≤ s.acceptedEpoch
check default { Servers = 2, MaxLog = 1, MaxElections = 1, loss.total = 0 } checks QuorumHeard expect holds
