use "../node_modules/lockstep/models/quorum-replication.spec"

/// Replaces a define that the next release still had.
model Mine from QuorumReplication
replace define R = 1
check default { Coordinators = 1, Operations = 1 } checks Repairable expect holds
