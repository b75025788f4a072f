use "../node_modules/lockstep/models/quorum-replication.spec"

/// Replaces a define that later gained a parameter, and uses one that was removed.
model Mine from QuorumReplication
replace define size(level: Level) = if level = One then 1 else Replicas
invariant HearsEnough: ∀ c ∈ Coordinator: len(c.heard) ≤ R
check default { Coordinators = 1, Operations = 1 } checks HearsEnough expect holds
