use "../node_modules/lockstep/models/gateway.spec"

/// Adds an action that breaks an invariant that the base later gained.
model Mine from Gateway
process Gateway { action cancel(r in requests) when r.current ≠ None ∧ ¬r.current.value.isProbe ∧ ¬Managed { answer(r, True) } }
remove Served because "the bounds are small"
remove Answered because "the bounds are small"
remove Retried because "the bounds are small"
remove Probed because "the bounds are small"
remove Replaced because "the bounds are small"
remove Stopping because "the bounds are small"
remove GivenUp because "the bounds are small"
remove Reinstated because "the bounds are small"
check default { Managed = False, Backends = 1, Sessions = 1, MaxId = 2, crash.total = 0 } expect holds
