use "../node_modules/lockstep/models/gateway.spec"

/// Replaces a procedure that later also updated a new variable.
model Mine from Gateway
process Gateway { replace procedure succeed(r: Request) { answer(r, False) } }
check default { Backends = 1, Sessions = 1, MaxId = 2, crash.total = 0 } checks OneEffectPerKey, Served expect holds
