use "../spec/failure-detection.spec"
use "../spec/faults.spec"

/// A master that runs jobs on workers, as in MapReduce, generalized to stages. Every stage has `Tasks` tasks, and each task
/// reads one block from every task of the previous stage. A batch job has one stage and a MapReduce job has two. In a graph
/// job, each stage is a superstep, and the job ends when no task sends a message.
///
/// The output of a map stage, or of an odd superstep, stays in the worker's memory and is recomputed if it is lost. The output
/// of the other stages is stored by the master, which stands in for the distributed file system.
///
/// The model has no data. Tasks are deterministic, so a job computes the sequential answer if every task reads exactly its
/// blocks, every task of a stored stage is committed once, and the job does not end early.
model Jobs
  cites "Dean & Ghemawat, MapReduce: Simplified Data Processing on Large Clusters, OSDI 2004", "§3"
  cites "Malewicz et al., Pregel: A System for Large-Scale Graph Processing, SIGMOD 2010", "§2", "§4.2"
  cites "Day 49: 高级分布式系统语义分析", "execute_distributed_computation"

param Workers = 2
/// The number of tasks that a worker runs at a time.
param Slots = 1
param Tasks = 2
/// The number of times that a task may fail before its job does.
param Attempts = 2
/// The kinds of job that clients submit.
param BatchJobs = False
param MapReduceJobs = True
param GraphJobs = False
param Submissions = 1
param Stages = 2
/// Bounds the steps that timers cause: heartbeats, retransmissions, backup attempts and false suspicions.
param Timeouts = 0
/// The assumption for progress: no live worker is suspected, and heartbeats and retransmissions never stop.
param Steady = False
/// Bounds the attempts that end with an error.
param Errors = 0
/// The nodes that may crash.
param MasterCrashes = False
param WorkersCrash = True
param InFlight = 2

type JobId = symmetric j[1..Submissions]
type Kind = Batch | MapReduce | Graph
type Stage = 0..Stages
type Task = 1..Tasks
type Slot = 1..Slots
/// The number of earlier failures of a task.
type Attempt = 0..Attempts
type Status = Running | Succeeded | Aborted

/// `stored` is the last stage that the master has stored completely. `committed` lists the finished tasks of the next stage
/// to be stored, and `active` says whether any of them sent a message.
type Job = { id: JobId, kind: Kind, status: Status, stored: Stage, committed: Seq<Task, Tasks>, active: Bool }
/// A task of a job, or its output.
type Work = { job: JobId, stage: Stage, task: Task }
type Placement = { work: Work, worker: Worker, slot: Slot }
type Location = { work: Work, worker: Worker }
/// A task in a worker's slot. `missing` lists the tasks of the previous stage whose blocks have not arrived.
type Execution = { slot: Slot, work: Work, kind: Kind, attempt: Attempt, missing: Set<Task> }
/// The part of a task's output that is meant for one task of the next stage.
type Block = { work: Work, part: Task }

/// `sources` has the holder of each block to fetch. It is empty if the master has the blocks, which then come with the
/// message. So does the task's split of the job's input, unless the master expects the worker to have it `cached`.
message Assign {
  work: Work,
  slot: Slot,
  kind: Kind,
  attempt: Attempt,
  sources: Seq<Worker, Tasks>,
  cached: Bool
} from Master to Worker
message Fetch { work: Work, part: Task } from Worker to Worker
message Data { work: Work, part: Task } from Worker to Worker
message Done { work: Work, active: Bool } from Worker to Master
message Failed { work: Work, attempt: Attempt } from Worker to Master
message Lost { work: Work } from Worker to Master
message Heartbeat { held: Set<JobId, Submissions> } from Worker to Master
message Release { ended: Set<JobId, Submissions> } from Master to Worker

network unordered capacity InFlight overflow bound

state timeouts: 0..Timeouts = 0
state errors: 0..Errors = 0
ghost computed: Set<Work, Submissions * Stages * Tasks> = {}

define isStored(kind: Kind, stage: Int) = kind = Batch ∨ stage mod 2 = 0
define mustFetch(kind: Kind, stage: Int) = kind ≠ Batch ∧ stage mod 2 = 0
define tasksOf(id: JobId, stage: Int) = { { job: id, stage: stage, task: t } for t in Task }
define sourceOf(work: Work, task: Task): Work = { job: work.job, stage: work.stage - 1, task: task }
define kinds = { k for k in Kind where match k { Batch: BatchJobs, MapReduce: MapReduceJobs, Graph: GraphJobs } }

process Master as master {
  durable jobs: Seq<Job, Submissions> = []
  volatile placements: Set<Placement, Workers * Slots> = {}
  volatile locations: Set<Location, Submissions * Tasks> = {}
  volatile failures: Bag<Work, Errors + 1> = {}
  volatile suspected: Set<Worker> = {}
  /// The position of the job that got the last slot.
  volatile turn: 0..Submissions = 0
  /// The stages in which a committed task sent a message.
  ghost unread: Set<(JobId, Stage), Submissions * Stages> = {}
  /// For the job at each position: the slots that went to other jobs while it was waiting.
  ghost overtaken: Seq<0..Submissions, Submissions> = []

  define position(id: JobId) = choose i in 1..len(jobs) where jobs[i].id = id
  define live = { j.id for j in jobs where j.status = Running }
  define isLocated(work: Work) = ∃ l ∈ locations: l.work = work
  define lastOfPhase(j: Job) = j.stored + (if j.kind = Batch then 1 else 2)

  /// Whether the master still lacks the output of this task.
  define needs(work: Work) = ∃ j ∈ jobs:
    ∧ j.id = work.job ∧ j.status = Running
    ∧ if work.stage = lastOfPhase(j) then work.task ∉ j.committed else work.stage = j.stored + 1 ∧ ¬isLocated(work)

  /// A stage starts when the previous one is complete. It is the barrier between supersteps.
  define stageOf(j: Job) = if count(l in locations where l.work.job = j.id) = Tasks then j.stored + 2 else j.stored + 1
  define ready(j: Job) = if j.status = Running then { w for w in tasksOf(j.id, stageOf(j)) where needs(w) } else {}
  define waiting(j: Job) = { w for w in ready(j) where ∀ p ∈ placements: p.work ≠ w }
  define queue = { i for i in 1..len(jobs) where waiting(jobs[i]) ≠ {} }
  /// Jobs take turns.
  define next = if ∃ i ∈ queue: i > turn then min({ i for i in queue where i > turn }) else min(queue)
  define isFree(worker: Worker, slot: Slot) = worker ∉ suspected ∧ ∀ p ∈ placements: p.worker ≠ worker ∨ p.slot ≠ slot
  define mayBeCached(work: Work) = jobs[position(work.job)].kind = Graph ∧ work.stage > 1

  action submit(id in JobId, kind in kinds) when ∀ j ∈ jobs: j.id ≠ id {
    append { id: id, kind: kind, status: Running, stored: 0, committed: [], active: False } to jobs
    append 0 to overtaken
  }

  action assign(work in if queue = {} then {} else waiting(jobs[next]), worker in Worker, slot in Slot, cached in Bool)
      when isFree(worker, slot) ∧ (cached → mayBeCached(work)) {
    turn := position(work.job)
    overtaken := [if i ∈ queue ∖ {turn} then overtaken[i] + 1 else 0 for i in 1..len(jobs)]
    place(work, worker, slot, cached)
  }

  /// §3.6: a slow task gets a second attempt on another worker, in a slot that no other task is waiting for.
  action backUp(work in { p.work for p in placements }, worker in Worker, slot in Slot)
      when queue = {} ∧ isFree(worker, slot) ∧ ∀ p ∈ placements: p.work = work → p.worker ≠ worker
      bound timeouts < Timeouts {
    timeouts += 1
    place(work, worker, slot, False)
  }

  action resend(p in placements) bound Steady ∨ timeouts < Timeouts {
    if ¬Steady { timeouts += 1 }
    place(p.work, p.worker, p.slot, False)
  }

  procedure place(work: Work, worker: Worker, slot: Slot, cached: Bool) {
    let kind = jobs[position(work.job)].kind
    let sources = [
      (choose l in locations where l.work = sourceOf(work, t)).worker
      for t in Task
      where mustFetch(kind, work.stage)
    ]
    insert { work: work, worker: worker, slot: slot } into placements
    send Assign { work, slot, kind, attempt: failures[work], sources, cached } to worker
  }

  /// §3.3: the first attempt to finish counts, even if its worker was given up for dead.
  on Done from worker {
    remove worker from suspected
    if ¬needs(msg.work) { return }
    if isStored(jobs[position(msg.work.job)].kind, msg.work.stage) {
      commit(position(msg.work.job), msg.work, msg.active)
    } else { insert { work: msg.work, worker: worker } into locations }
    freeSlots()
  }

  procedure commit(i: Int, work: Work, active: Bool) {
    append work.task to jobs[i].committed
    jobs[i].active := jobs[i].active ∨ active
    if active { insert (work.job, work.stage) into unread }
    if len(jobs[i].committed) < Tasks { return }
    let status = if jobs[i].active then Running else Succeeded
    jobs[i] := jobs[i] with { status: status, stored: lastOfPhase(jobs[i]), committed: [], active: False }
    forget(work.job)
  }

  /// A failed task is retried. The attempt number keeps one failure from counting twice.
  on Failed from worker {
    if ¬needs(msg.work) ∨ msg.attempt ≠ failures[msg.work] { return }
    insert msg.work into failures
    placements := { p for p in placements where p.work ≠ msg.work ∨ p.worker ≠ worker }
    if failures[msg.work] = Attempts {
      let i = position(msg.work.job)
      jobs[i] := jobs[i] with { status: Aborted, committed: [], active: False }
      forget(msg.work.job)
    }
    freeSlots()
  }

  procedure forget(id: JobId) {
    locations := { l for l in locations where l.work.job ≠ id }
    for work in failures where work.job = id { for n in 1..failures[work] { remove work from failures } }
  }

  /// §3.3: the attempts of a failed worker are rescheduled, and so are its completed map tasks.
  action suspect(worker in Worker)
      when worker ∉ suspected ∧ (Steady → ¬up(worker))
      bound ¬up(worker) ∨ timeouts < Timeouts {
    if up(worker) { timeouts += 1 }
    insert worker into suspected
    placements := { p for p in placements where p.worker ≠ worker }
    locations := { l for l in locations where l.worker ≠ worker }
    freeSlots()
  }

  /// The worker restarted before the master noticed.
  on Lost from worker {
    remove { work: msg.work, worker: worker } from locations
    freeSlots()
  }

  /// Frees the slots of finished tasks, and of tasks whose input is lost: they would block the tasks that recompute it.
  procedure freeSlots() { placements := { p for p in placements where p.work ∈ ready(jobs[position(p.work.job)]) } }

  on Heartbeat from worker {
    remove worker from suspected
    if ¬(msg.held ⊆ live) { reply Release { ended: msg.held ∖ live } }
  }
}

process Worker as w[1..Workers] {
  volatile executions: Set<Execution, Slots> = {}
  volatile outputs: Set<Work, Submissions * Stages * Tasks> = {}
  /// The jobs for which the worker may have data.
  volatile held: Set<JobId, Submissions> = {}
  ghost fetched: Map<Slot, Set<Block, Tasks + 1>> = { s: {} for s in Slot }

  /// The master owns the slots, so a new task replaces whatever an earlier master or attempt left in its slot.
  on Assign {
    if msg.work ∈ outputs { reply Done { work: msg.work, active: False }; return }
    // If the split is not in the cache after all, the retransmission will include it.
    pick hasSplit in Bool where hasSplit ∨ msg.cached
    if ¬hasSplit { return }
    let same = { e for e in executions where e.slot = msg.slot ∧ e.work = msg.work }
    let wanted = { t for t in 1..len(msg.sources) where ∀ e ∈ same: t ∈ e.missing }
    let missing = { t for t in wanted where sourceOf(msg.work, t) ∉ outputs }
    if same = {} { fetched[msg.slot] := {} }
    for t in wanted ∖ missing { insert { work: sourceOf(msg.work, t), part: msg.work.task } into fetched[msg.slot] }
    executions := { e for e in executions where e.slot ≠ msg.slot }
    insert { slot: msg.slot, work: msg.work, kind: msg.kind, attempt: msg.attempt, missing: missing } into executions
    insert msg.work.job into held
    for t in missing { send Fetch { work: sourceOf(msg.work, t), part: msg.work.task } to msg.sources[t] }
  }

  on Fetch {
    if msg.work ∈ outputs { reply Data { work: msg.work, part: msg.part } } else {
      send Lost { work: msg.work } to master
    }
  }

  define awaits(e: Execution, source: Work, part: Task) =
    e.work.job = source.job ∧ e.work.stage = source.stage + 1 ∧ e.work.task = part ∧ source.task ∈ e.missing

  on Data {
    for e in executions where awaits(e, msg.work, msg.part) {
      insert { work: msg.work, part: msg.part } into fetched[e.slot]
    }
    executions := {
      if awaits(e, msg.work, msg.part) then e with { missing: e.missing ∖ {msg.work.task} } else e
      for e in executions
    }
  }

  /// Pregel, §2: `active` says whether the task sent a message. It matters only in the supersteps that the master stores.
  action finish(e in executions, active in Bool)
      when e.missing = {} ∧ (active → e.kind = Graph ∧ isStored(e.kind, e.work.stage))
      bound active → e.work.stage + 2 ≤ Stages {
    fetched[e.slot] := {}
    insert e.work into computed
    remove e from executions
    if ¬isStored(e.kind, e.work.stage) {
      outputs := { o for o in outputs where o.job ≠ e.work.job ∨ o.stage ≥ e.work.stage } ∪ {e.work}
    }
    send Done { work: e.work, active } to master
  }

  action fail(e in executions) bound errors < Errors {
    errors += 1
    remove e from executions
    send Failed { work: e.work, attempt: e.attempt } to master
  }

  action heartbeat bound Steady ∨ timeouts < Timeouts {
    if ¬Steady { timeouts += 1 }
    send Heartbeat { held } to master
  }

  on Release {
    executions := { e for e in executions where e.work.job ∉ msg.ended }
    outputs := { o for o in outputs where o.job ∉ msg.ended }
    held := held ∖ msg.ended
  }
}

define blocksFor(e: Execution) = {
  { work: w, part: e.work.task }
  for w in tasksOf(e.work.job, e.work.stage - 1)
  where mustFetch(e.kind, e.work.stage)
}

fault crash { total: 1 }
fault loss { total: 0 }
fault duplication { total: 0 }
constraint (MasterCrashes ∨ up(master)) ∧ (WorkersCrash ∨ up(Worker) = Worker)

/// A task reads its block from each task of the previous stage, and no other. So no message crosses supersteps.
invariant ExactInput: ∀ w ∈ Worker: ∀ e ∈ w.executions:
  w.fetched[e.slot] = { b for b in blocksFor(e) where b.work.task ∉ e.missing }

step invariant CompleteInput: ∀ work ∈ computed ∖ old(computed): ∃ w ∈ Worker: ∃ e ∈ old(w.executions):
  e.work = work ∧ e.missing = {}

/// One attempt of each task is committed, and only for the stage that it computed.
invariant CommittedOnce: ∀ j ∈ master.jobs:
  ∧ len(toSet(j.committed)) = len(j.committed)
  ∧ ∀ t ∈ j.committed: { job: j.id, stage: master.lastOfPhase(j), task: t } ∈ computed
  ∧ ∀ stage ∈ 1..j.stored: tasksOf(j.id, stage) ⊆ computed

/// A job succeeds at the first stored stage that leaves no message in flight between its vertices.
invariant HaltsWhenIdle: ∀ j ∈ master.jobs: j.stored > 0 → (j.status = Succeeded) = ((j.id, j.stored) ∉ master.unread)

/// A task has a slot only while its input exists, as far as the master knows.
invariant Dependencies: ∀ p ∈ master.placements: ∀ t ∈ Task:
  ∧ p.work.stage > 1 → sourceOf(p.work, t) ∈ computed
  ∧ p.work.stage mod 2 = 0 → master.isLocated(sourceOf(p.work, t))

invariant OneTaskPerSlot: ∀ p, q ∈ master.placements: p.worker = q.worker ∧ p.slot = q.slot → p = q

/// The master would never notice the loss of anything that it entrusted to a worker that it already suspects.
invariant AvoidsSuspects:
  ({ p.worker for p in master.placements } ∪ { l.worker for l in master.locations }) ∩ master.suspected = {}

/// A waiting job gets a slot before any other job gets two.
invariant NoStarvation: ∀ n ∈ master.overtaken: n < Submissions

invariant Retries: (∃ j ∈ master.jobs: j.status = Aborted) → errors ≥ Attempts

/// A job that was accepted stays accepted, and its stored stages stay stored.
step invariant Durable: ∀ j ∈ old(master.jobs): ∃ k ∈ master.jobs: k.id = j.id ∧ k.stored ≥ j.stored

/// A worker discards the output of a running job only when it crashes, or has computed a later stage.
step invariant KeepsOutput: ∀ w ∈ up(Worker): ∀ o ∈ old(w.outputs) ∖ w.outputs:
  o.job ∉ master.live ∨ ∃ p ∈ w.outputs: p.job = o.job ∧ p.stage > o.stage

type JobList = Seq<Job, Submissions>
satisfies Faults only { CrashedIsSilent, CrashKeepsMemory } with {
  Node = Master,
  Memory = JobList,
  crashed = Master ∖ up(Master),
  byzantine = {},
  correct = up(Master),
  memory = { m: m.jobs for m in Master }
}

/// The master detects failures on behalf of all workers. Its timeouts may be wrong, so it promises no accuracy.
satisfies FailureDetection only { StrongCompleteness } with {
  Process = Worker,
  crashed = Worker ∖ up(Worker),
  suspects = { w: master.suspected for w in Worker }
}

fair weak Master.assign, Master.resend, Master.suspect, Worker.finish, Worker.heartbeat, restart
fair weak deliver Assign, deliver Fetch, deliver Data, deliver Done, deliver Lost, deliver Release
fair weak deliver Heartbeat for each from, to

/// Every job ends, and the workers free its output. Without `Steady`, false suspicions can prevent that forever.
/// A graph job is assumed to need at most `Stages` supersteps. Heartbeats can fill the network of this model, which cuts
/// the steps that end a job, so `guarded/jobs.spec` checks this property.
property Ends: Steady → ◇ □ (master.live = {} ∧ ∀ w ∈ Worker: w.outputs = {})

reachable Succeeds: ∃ j ∈ master.jobs: j.status = Succeeded
reachable BacksUp: Timeouts = 0 ∨ Workers = 1 ∨ ∃ p, q ∈ master.placements: p ≠ q ∧ p.work = q.work
reachable Shuffles:
  Workers = 1
  ∨ ¬MapReduceJobs
  ∨ ∃ w ∈ Worker: ∃ e ∈ w.executions: e.work.stage = 2 ∧ e.missing = {} ∧ sourceOf(e.work, 1) ∉ w.outputs
reachable Suspects: Timeouts = 0 ∨ master.suspected ≠ {}
reachable Frees: Timeouts = 0 ∨ master.jobs ≠ [] ∧ master.live = {} ∧ ∀ w ∈ Worker: w.held = {}
/// The master learns of lost output from a worker that it never suspected.
reachable LearnsOfLoss:
  Workers > 1
  ∨ ¬MapReduceJobs
  ∨ ∃ w ∈ Worker: ∃ e ∈ w.executions: e.missing ≠ {} ∧ master.locations = {} ∧ master.suspected = {} ∧ master.live ≠ {}
reachable Interleaves: Submissions = 1 ∨ 1 ∈ master.overtaken
reachable GivesUp: Errors < Attempts ∨ ∃ j ∈ master.jobs: j.status = Aborted

/// One task per stage, with a crash, a timeout and an error.
check default { Tasks = 1, GraphJobs = True, Timeouts = 1, Errors = 1, Attempts = 1 }
  checks ExactInput, CommittedOnce, HaltsWhenIdle, Dependencies, AvoidsSuspects, Retries, Durable, KeepsOutput, Succeeds
  expect holds
/// Two map and two reduce tasks, without faults.
check small { crash.total = 0 } expect holds
/// Map output dies with its worker.
check lostOutput { crash.restart = False } checks ExactInput, CommittedOnce, Dependencies, AvoidsSuspects expect holds
/// The only worker restarts, perhaps before the master notices.
check workerRestart { Workers = 1, Tasks = 1 } checks Dependencies, LearnsOfLoss expect holds
/// A worker that was given up for dead, or that has a backup, finishes after all.
check slowWorker { Tasks = 1, Timeouts = 1, crash.total = 0 } expect holds
check masterCrash { BatchJobs = True, MapReduceJobs = False, MasterCrashes = True, WorkersCrash = False }
  checks CommittedOnce, Durable, CrashedIsSilent, CrashKeepsMemory
  expect holds
check retries { BatchJobs = True, MapReduceJobs = False, Tasks = 1, Errors = 2, crash.total = 0, duplication.total = 1 }
  checks Retries, GivesUp
  expect holds
/// Two jobs compete for one slot.
check sharing { BatchJobs = True, MapReduceJobs = False, Submissions = 2, Workers = 1, crash.total = 0 } expect holds
check supersteps { GraphJobs = True, MapReduceJobs = False, Stages = 4, Workers = 1, crash.total = 0 } expect holds
/// A block arrives again when its worker has moved on to another task.
check duplicate { crash.total = 0, duplication.total = 1 } checks ExactInput expect holds
/// A block or a report arrives again two supersteps later.
check lateMessage {
  GraphJobs = True,
  MapReduceJobs = False,
  Stages = 4,
  Tasks = 1,
  crash.total = 0,
  duplication.total = 1
}
  checks ExactInput, CommittedOnce
  expect holds
check deep { InFlight = 3 } checks ExactInput, CompleteInput, CommittedOnce, Dependencies, AvoidsSuspects expect holds
