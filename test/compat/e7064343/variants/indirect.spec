use "../node_modules/lockstep/models/raft-membership.spec"

/// Declares a name that is a local in the later text of the base of its base.
model Mine from RaftMembership
define skipped = 0
check default { MaxElections = 1, MaxLog = 1 } checks ElectionSafety expect holds
