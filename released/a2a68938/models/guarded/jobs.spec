use "../jobs.spec"

/// Jobs on a network that never stops a sender, and on which no worker can crowd out another's messages.
model GuardedJobs from Jobs

replace param Steady = True
replace param Tasks = 1
replace param InFlight = 1
replace network unordered capacity InFlight each overflow drop

/// The checks select the nodes that crash with `crash.of`, so that the constraint cuts no step.
replace param MasterCrashes = True

/// A message is lost, and either node restarts.
check default { Workers = 1, loss.total = 1 } checks Ends expect holds
/// Two workers send heartbeats.
check two { crash.total = 0 } checks Ends expect holds
/// One of two workers crashes.
check failover { crash.of = Worker, crash.restart = False } checks Ends, StrongCompleteness expect holds
/// A task fails, and a slow one gets a backup.
check retries { BatchJobs = True, MapReduceJobs = False, Errors = 1, Timeouts = 1, crash.total = 0 }
  checks Ends
  expect holds
/// Two jobs compete for one slot.
check sharing { BatchJobs = True, MapReduceJobs = False, Submissions = 2, Workers = 1, Tasks = 2, crash.total = 0 }
  checks Ends
  expect holds
check supersteps { GraphJobs = True, MapReduceJobs = False, Stages = 4, Workers = 1, Tasks = 2, crash.total = 0 }
  checks Ends
  expect holds
