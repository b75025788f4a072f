use "../../../../models/quorum-replication.spec"
model Mine from QuorumReplication
check default { Coordinators = 1, Operations = 2 } expect holds
