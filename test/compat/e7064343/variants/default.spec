use "../node_modules/lockstep/models/recovery-timed.spec"

/// Sets a parameter whose unit later changed.
model Mine from TimedRecovery
check default { Interval = 12 } expect violates ResumesInTime
