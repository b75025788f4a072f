use "../node_modules/lockstep/models/raft-compaction.spec"
model Mine from RaftCompaction
param BatchSize = 1
