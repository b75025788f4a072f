use "../node_modules/lockstep/models/recovery-timed.spec"

/// Also compiles with the earlier text, with which it does not hold.
model Mine from TimedRecovery
check default { Interval = 12 } expect holds
