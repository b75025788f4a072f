use "../../../../models/raft-membership.spec"
model Members from RaftMembership
check default { Servers = 2, Founders = 2, MaxElections = 1, loss.total = 0 } checks ElectionSafety expect holds
