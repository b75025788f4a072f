use "../node_modules/lockstep/models/raft-membership.spec"
model Mine from RaftMembership
param BatchSize = 1
