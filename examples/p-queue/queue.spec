/// A queue that runs a limited number of jobs at once: by priority, and then in the order of their arrival.
model JobQueue

param Jobs = 3
param Concurrency = 2
param MaxPriority = 1

type Job = 1..Jobs
type Priority = 0..MaxPriority

/// The next job to start comes first.
state waiting: Seq<{ job: Job, priority: Priority }, Jobs> = []
/// The queue shows only the number of waiting jobs.
state size: 0..Jobs = 0
state active: Set<Job> = {}
state isPaused: Bool = False
/// How the promise that `add` returned for a job has settled.
ghost result: Pending | Resolved(job: Job) | Rejected(job: Job) = Pending

action add(job in Job, priority in Priority) when job notin active and (forall w in waiting: w.job != job) {
  let ahead = [w for w in waiting where w.priority >= priority]
  let behind = [w for w in waiting where w.priority < priority]
  waiting := ahead + [{ job: job, priority: priority }] + behind
  size += 1
}

action finish(job in Job, succeeds in Bool) when job in active {
  remove job from active
  result := if succeeds then Resolved(job) else Rejected(job)
}

action pauseQueue when not isPaused { isPaused := True }
action startQueue when isPaused { isPaused := False }
action clear { waiting := []; size := 0 }

/// The queue does this by itself, so it has no handler.
urgent action startJob when not isPaused and size > 0 and len(active) < Concurrency {
  insert head(waiting).job into active
  waiting := tail(waiting)
  size -= 1
}

invariant WithinLimit: len(active) <= Concurrency
invariant RunsOnce: forall w in waiting: w.job notin active
reachable Backlog: len(active) = Concurrency and size > 0
