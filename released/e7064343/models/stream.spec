/// Stream processing with exactly-once output: replayable sources, event-time windows with watermarks, aligned
/// checkpoint barriers, and a sink that publishes a result only when a checkpoint that covers it is complete.
///
/// Sources send their events to one operator, which counts them by window and contains the sink. After any restart or
/// connection reset, the coordinator begins a new attempt from the latest checkpoint. Checkpoints go on forever.
///
/// Events are represented by their windows alone. A source may give an event another window when it replays it, so the
/// properties do not depend on a deterministic replay.
model Stream
  cites "Carbone et al., State Management in Apache Flink, VLDB 2017", "§3.2", "§4.3"
  cites "Akidau et al., The Dataflow Model, VLDB 2015"

param Sources = 2
/// The maximum number of events in each source.
param Events = 1
param Windows = 2
/// The length of a window in units of event time. Only an implementation needs it.
param WindowSize = 10
/// The number of windows by which a source's watermark stays behind its newest event.
param Delay = 0
/// A source waits for credit after this many events.
param Buffer = 100
/// Whether a source with nothing to send may stop holding back the watermark.
param DetectsIdle = False
param Restarts = 1
param Resets = 0
/// How often a user may change the set of merged sources.
param Merges = 0
param MaxAttempt = 1 + Restarts + Resets + Merges
/// Enough for everything that a source can send in each attempt.
param InFlight = MaxAttempt * (2 * Events + 3)

/// 0 means that a task is not running.
type Attempt = 0..MaxAttempt
type Offset = 0..Events
type Count = 0..Sources*Events
type Window = 0..Windows-1
/// The windows below a watermark are complete.
type Watermark = 0..Windows
type Pane = { window: Window, count: Count }
/// The total of a window, or a single late event, with the sink's transaction that contains it.
type Result = { transaction: Count, window: Window, count: Count, isLate: Bool }
type Results = Seq<Result, Sources * Events>
type Checkpoint = {
  offsets: Map<Source, Offset>,
  marks: Map<Source, Watermark>,
  ended: Set<Source>,
  watermark: Watermark,
  open: Set<Pane, Sources * Events>,
  transaction: Count
}

message Restore { attempt: Attempt, sources: Set<Source>, checkpoint: Checkpoint } from Coordinator to Operator
message Start { attempt: Attempt, offset: Offset } from Operator to Source
message Record { attempt: Attempt, offset: Offset, window: Window } from Source to Operator
message Credit from Operator to Source
message Idle { attempt: Attempt } from Source to Operator
message End { attempt: Attempt } from Source to Operator
message Trigger { attempt: Attempt } from Coordinator to Source
message Barrier { attempt: Attempt, offset: Offset } from Source to Operator
message Resume from Operator to Source
message Snapshot { attempt: Attempt, checkpoint: Checkpoint } from Operator to Coordinator
message Commit { transaction: Count } from Coordinator to Operator
message Failed from Source | Operator to Coordinator
network fifo capacity InFlight each

state merges: 0..Merges = 0
ghost publishedWindows: Bag<Window, Sources * Events> = {}
/// The sources that have been idle, closed or left out of the merge, so that the watermark may have passed them.
ghost excused: Set<Source> = {}

define zeros = { s: 0 for s in Source }
define blank: Checkpoint = { offsets: zeros, marks: zeros, ended: {}, watermark: 0, open: {}, transaction: 0 }

process Coordinator as coordinator {
  durable attempt: Attempt = 0
  durable sources: Set<Source> = Source
  durable latest: Checkpoint = blank
  volatile isPending: Bool = False

  action deploy when attempt = 0 { recover() }
  action merge(selected in Set<Source>) when selected ∉ {{}, sources} bound merges < Merges {
    merges += 1
    excused := excused ∪ (Source ∖ selected)
    sources := selected
    recover()
  }
  action trigger when attempt > 0 ∧ ¬isPending {
    isPending := True
    broadcast Trigger { attempt } to sources
  }
  on Snapshot {
    if msg.attempt ≠ attempt { return }
    if msg.checkpoint.transaction > latest.transaction { reply Commit { transaction: msg.checkpoint.transaction } }
    latest := msg.checkpoint
    isPending := False
  }
  on Failed { recover() }
  on disconnect { recover() }
  on restart { recover() }

  procedure recover() {
    attempt += 1
    isPending := False
    send Restore { attempt, sources, checkpoint: latest } to operator
  }
}

process Source as s[1..Sources] {
  durable length: Offset = 0
  durable isClosed: Bool = False
  volatile attempt: Attempt = 0
  volatile offset: Offset = 0
  volatile hasCredit: Bool = True
  /// The attempt that has asked for a barrier. A trigger can overtake the start of its attempt.
  volatile triggered: Attempt = 0
  /// Alignment: after a barrier, a source sends nothing until the operator has the barriers of all sources.
  volatile isPaused: Bool = False
  volatile reported: Active | Quiet | Ended = Active

  define maySend = attempt > 0 ∧ ¬isPaused

  action append when ¬isClosed bound length < Events { length += 1 }
  action close when ¬isClosed {
    isClosed := True
    insert self into excused
  }
  action read(window in Window) when maySend ∧ hasCredit ∧ offset < length {
    offset += 1
    hasCredit := offset mod Buffer ≠ 0
    reported := Active
    send Record { attempt, offset, window } to operator
  }
  action reportIdle when DetectsIdle ∧ maySend ∧ offset = length ∧ ¬isClosed ∧ reported = Active {
    reported := Quiet
    insert self into excused
    send Idle { attempt } to operator
  }
  action reportEnd when maySend ∧ offset = length ∧ isClosed ∧ reported ≠ Ended {
    reported := Ended
    send End { attempt } to operator
  }
  action barrier when maySend ∧ triggered = attempt {
    triggered := 0
    isPaused := True
    send Barrier { attempt, offset } to operator
  }
  on Start {
    attempt := msg.attempt
    offset := msg.offset
    hasCredit := True
    isPaused := False
    reported := Active
  }
  on Trigger { triggered := msg.attempt }
  on Credit { hasCredit := True }
  on Resume { isPaused := False }
  on restart { send Failed to coordinator }
}

process Operator as operator {
  /// The results of the sink's prepared transactions.
  durable prepared: Results = []
  /// The number of events in the published results.
  durable published: Count = 0
  volatile attempt: Attempt = 0
  volatile sources: Set<Source> = {}
  volatile job: Checkpoint = blank
  volatile idle: Set<Source> = {}
  volatile aligned: Set<Source> = {}
  /// The results since the last barrier.
  volatile pending: Results = []

  on Record from source {
    if msg.attempt ≠ attempt { return }
    let window = msg.window
    if window < max(job.watermark, job.marks[source]) {
      output(window, 1, True)
    } else {
      let others = { pane for pane in job.open where pane.window ≠ window }
      job.open := others ∪ {{ window, count: countOf(window) + 1 }}
    }
    job.marks[source] := max(job.marks[source], window - Delay)
    remove source from idle
    advance()
    if msg.offset mod Buffer = 0 { reply Credit }
  }
  on Idle from source { if msg.attempt = attempt { insert source into idle; advance() } }
  on End from source { if msg.attempt = attempt { insert source into job.ended; advance() } }
  on Barrier from source {
    if msg.attempt ≠ attempt { return }
    job.offsets[source] := msg.offset
    insert source into aligned
    if aligned ≠ sources { return }
    if pending ≠ [] { job.transaction += 1 }
    prepared := prepared + pending
    pending := []
    aligned := {}
    send Snapshot { attempt, checkpoint: job } to coordinator
    broadcast Resume to sources
  }
  on Commit { commit(msg.transaction) }
  on Restore {
    // The `Commit` messages of this checkpoint and of earlier ones may have been lost.
    commit(msg.checkpoint.transaction)
    prepared := []
    attempt := msg.attempt
    sources := msg.sources
    job := msg.checkpoint
    idle := {}
    aligned := {}
    pending := []
    advance()
    for source in sources { send Start { attempt, offset: job.offsets[source] } to source }
  }
  /// The coordinator gets its own notice if its connection is reset.
  on disconnect from peer {
    if peer = coordinator ∨ attempt = 0 { return }
    attempt := 0
    send Failed to coordinator
  }
  on restart { send Failed to coordinator }

  define countOf(window: Window) = sum(pane.count for pane in job.open where pane.window = window)
  define live = sources ∖ job.ended
  /// The slowest active source sets the watermark. At the end of the input, all windows are complete.
  define target =
    if live = {}
      then max({ pane.window + 1 for pane in job.open } ∪ {0})
      else if live ⊆ idle
             then max({ job.marks[source] for source in sources })
             else min({ job.marks[source] for source in live ∖ idle })

  procedure advance() {
    job.watermark := max(job.watermark, target)
    for window in { pane.window for pane in job.open where pane.window < job.watermark } {
      output(window, countOf(window), False)
    }
    job.open := { pane for pane in job.open where pane.window ≥ job.watermark }
  }
  procedure output(window: Window, count: Count, isLate: Bool) {
    append { transaction: job.transaction + 1, window, count, isLate } to pending
  }
  procedure commit(upTo: Count) {
    for result in prepared where result.transaction ≤ upTo {
      published += result.count
      if ¬result.isLate { insert result.window into publishedWindows }
    }
    prepared := [result for result in prepared where result.transaction > upTo]
  }
}

fault restart { total: Restarts }
fault disconnect { total: Resets }

fair weak Coordinator.deploy, Coordinator.trigger, Source.barrier
// Checkpoints pause a source again and again.
fair strong Source.read, Source.reportEnd
fair weak deliver Restore,
  deliver Start,
  deliver Record,
  deliver Credit,
  deliver Idle,
  deliver End,
  deliver Trigger,
  deliver Barrier,
  deliver Resume,
  deliver Snapshot,
  deliver Commit,
  deliver Failed,
  deliver disconnect
  for each from, to

define saved = coordinator.latest
define awaitingCommit = sum(result.count for result in operator.prepared where result.transaction ≤ saved.transaction)
define isFinished =
  ∧ ∀ s ∈ coordinator.sources: saved.offsets[s] = s.length
  ∧ operator.published = sum(saved.offsets[s] for s in Source)

/// Each event before the latest checkpoint is published, about to be published, or in an open window, and no other is.
invariant ExactlyOnce:
  operator.published + awaitingCommit + sum(pane.count for pane in saved.open) = sum(saved.offsets[s] for s in Source)
invariant WindowOnce: ∀ window ∈ toSet(publishedWindows): publishedWindows[window] = 1
/// An event is late only if it is out of order in its own source, unless that source is excused.
invariant WaitsForSources: ∀ s ∈ Source ∖ excused: operator.job.watermark ≤ operator.job.marks[s]
/// A source never runs more than one buffer ahead of the operator.
invariant BoundedBuffer: ∀ s ∈ Source: ¬inFlight(Record { attempt: s.attempt, offset: s.offset - Buffer } from s)
/// The coordinator waits for every snapshot of the current attempt, also after it has restarted.
invariant AwaitsSnapshot: inFlight(Snapshot { attempt: coordinator.attempt }) → coordinator.isPending
step invariant MergeTakesEffect: merges > old(merges) → coordinator.sources ≠ old(coordinator.sources)
property Ends: (∀ s ∈ Source: s.isClosed) ⇝ isFinished
reachable PublishesAll: operator.published = Sources * Events ∧ len(publishedWindows) > 0
reachable Checkpoints: ∃ s ∈ Source: saved.offsets[s] > 0
reachable Recovers: MaxAttempt > 1 → operator.attempt > 1
reachable PassesIdleSource:
  DetectsIdle ∧ Sources > 1 → ∃ s ∈ Source: ¬s.isClosed ∧ operator.job.watermark > operator.job.marks[s]
reachable LeavesOutSource: Merges > 0 → ∃ s ∈ Source: saved.offsets[s] = 0 ∧ s.length > 0 ∧ saved.watermark > 0

check default { Sources = 1, Resets = 1, Buffer = 1 } expect holds
check small { Sources = 1, Events = 2, Buffer = 1 } expect holds
check reset { Sources = 1, Events = 2, Restarts = 0, Resets = 1 } expect holds
check twoSources { Restarts = 0 } expect holds
check disorder { Sources = 1, Events = 3 } checks ExactlyOnce, WindowOnce expect holds
check delayed { Sources = 1, Events = 3, Windows = 3, Delay = 1, Restarts = 0 } expect holds
check idle { Restarts = 0, DetectsIdle = True }
  checks ExactlyOnce, WindowOnce, WaitsForSources, PassesIdleSource, deadlock
  expect holds
check merged { Restarts = 0, Windows = 1, Merges = 1 }
  checks ExactlyOnce, WindowOnce, WaitsForSources, MergeTakesEffect, LeavesOutSource, deadlock
  expect holds
check deep { } expect holds
