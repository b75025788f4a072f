/// The life of jobs in beanstalkd. A worker reserves a job, and then deletes it, releases it, or buries it until a kick.
model Beanstalkd

param Jobs = 2
param Workers = 2
/// Whether buried jobs must keep their order in a restart. In beanstalkd 1.12 they do not.
param KeepsOrder = False

type Job = 1..Jobs
type Worker = 1..Workers
type Status = Absent | Ready | Reserved | Buried

/// The answer to `reserve`.
ghost given: Option<Job> = None
/// The answer to each other command.
ghost accepted: Bool = False

process Server as server {
  durable status: Map<Job, Status> = { job: Absent for job in Job }
  volatile owner: Map<Job, Option<Worker>> = { job: None for job in Job }
  /// All jobs, oldest first.
  durable created: Seq<Job, Jobs> = []
  /// The buried jobs, in the order in which they were buried.
  durable buried: Seq<Job, Jobs> = []
  /// The buried jobs that a restart may have reordered.
  durable shuffled: Set<Job> = {}

  define ready = [job for job in created where status[job] = Ready]

  action put(job in Job) when status[job] = Absent {
    status[job] := Ready
    append job to created
    accepted := True
  }

  action reserve(worker in Worker) when len(ready) > 0 {
    let job = head(ready)
    status[job] := Reserved
    owner[job] := Some(worker)
    given := Some(job)
  }

  action release(worker in Worker, job in Job) when owner[job] = Some(worker) {
    status[job] := Ready
    owner[job] := None
    accepted := True
  }

  action bury(worker in Worker, job in Job) when owner[job] = Some(worker) {
    status[job] := Buried
    owner[job] := None
    append job to buried
    accepted := True
  }

  action kick when len(buried) > 0 {
    pick job in shuffled ∪ {head(buried)}
    status[job] := Ready
    buried := [other for other in buried where other != job]
    shuffled := shuffled ∖ {job}
    accepted := True
  }

  action delete(worker in Worker, job in Job) when status[job] != Absent and owner[job] in {None, Some(worker)} {
    status[job] := Absent
    owner[job] := None
    created := [other for other in created where other != job]
    buried := [other for other in buried where other != job]
    shuffled := shuffled ∖ {job}
    accepted := True
  }

  on restart {
    for job in Job where status[job] = Reserved { status[job] := Ready }
    if not KeepsOrder and len(buried) > 1 { shuffled := toSet(buried) }
  }
}

fault restart { total: 1 }

invariant ReservedIsOwned: forall job in Job: (server.status[job] = Reserved) = (server.owner[job] != None)
invariant BuriedIsListed: forall job in Job: (server.status[job] = Buried) = (job in server.buried)
