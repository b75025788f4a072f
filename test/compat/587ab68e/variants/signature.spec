use "../node_modules/lockstep/models/quorum-replication.spec"

/// Uses the new signature, and declares a name that an earlier text had.
model Mine from QuorumReplication
define R = 3
replace define size(level: Level, group: Set<Replica>) = len(group)
invariant HearsEnough: ∀ c ∈ Coordinator: len(c.heard) ≤ R
check default { Coordinators = 1, Operations = 1 } checks HearsEnough expect holds
