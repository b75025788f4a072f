use "../node_modules/lockstep/models/raft.spec"
model Mine from Raft
/// The application's own settings, which mean nothing to the servers.
param BatchSize = 1
param SingleSteps = 0
