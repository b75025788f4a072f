use "../node_modules/lockstep/models/gateway.spec"

/// Declares a name that the base later gained.
model Mine from Gateway
param Users = 1
invariant FewAttempts: gateway.issued ≤ Users
check default { Backends = 1, Sessions = 1, MaxId = 2, crash.total = 0 } expect violates FewAttempts
