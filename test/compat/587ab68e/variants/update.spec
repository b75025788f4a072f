use "../node_modules/lockstep/models/gateway.spec"

/// Leaves out an update on purpose.
model Mine from Gateway
process Gateway { replace procedure succeed(r: Request) { answer(r, False) } }
check default { Backends = 1, Sessions = 1, MaxId = 2, crash.total = 0 } expect violates CountersAddUp
