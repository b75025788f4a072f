use "../spec/transactions.spec"
use "../spec/system.spec"
use "../spec/faults.spec"
use "transaction-commit.spec"

/// Two-phase commit after Gray and Lamport ("Consensus on Transaction Commit", 2006): TwoPhase.tla, state for state and step
/// for step. A transaction manager, here the coordinator, asks nobody: the resource managers prepare when they are ready.
/// The commit decision needs all of them, an abort needs nobody; the messages that say so are never lost for good.
///
/// TwoPhase.tla has no crashes, and in the configuration `default` there are none either. Where a `check` asks for them, a
/// process comes back with what it wrote down; of the coordinator that is that it has committed, and nothing else (presumed
/// abort: Mohan, Lindsay and Obermarck, TODS 1986).
model TwoPhase
  cites "分布式架构理论", "§5.1"
  cites "分布式系统深度分析", "两阶段提交 (2PC)"
  cites "Gray & Lamport, TODS 2006", "§3"

param Managers = 3

type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted

message Ready from ResourceManager to Coordinator
message Commit from Coordinator to ResourceManager
message Abort from Coordinator to ResourceManager

network set  // what was sent stays: it may arrive late, twice, or never

process Coordinator as coordinator {
  /// All that is written down: it follows from `decision` while the coordinator is up, and `decision` from it afterwards.
  durable committed: Bool = False
  volatile decision: Decision = if committed then Committed else Open
  volatile prepared: Set<ResourceManager> = {}

  // ------------------------------------------------------------------------------------------ phase 1: prepare

  /// §3.1: the coordinator counts who is prepared, for as long as it has not decided.
  on Ready from manager when decision = Open { insert manager into prepared }

  // ------------------------------------------------------------------------------------------- phase 2: commit

  /// §3.1: it commits when everybody is prepared, and tells everybody.
  action commit when decision = Open ∧ prepared = ResourceManager {
    committed := True
    decision := Committed
    broadcast Commit
  }

  /// §3.1: it may abort at any moment before that: because it waited long enough, say.
  action abort when decision = Open { decideToAbort() }

  procedure decideToAbort() {
    decision := Aborted
    broadcast Abort
  }

  // ------------------------------------------------------------------------------------------------- recovery

  /// Who finds no commit in its log has told nobody to commit, and does not know who was prepared: it aborts.
  on restart { if decision = Open { decideToAbort() } }
}

process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working

  /// §3.1: from here on the manager can commit, and can no longer abort on its own.
  action prepare when vote = Working {
    vote := Prepared
    send Ready to coordinator
  }

  /// §3.1: before that, it may refuse. Nobody needs to be told: the coordinator waits in vain and aborts.
  action chooseToAbort when vote = Working { vote := Aborted }

  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}

/// Processes may fail and come back, and managers may be cut off from the coordinator: both only where a `check` says so.
fault crash { total: 0 }
fault partition { total: 0 }
/// Whoever can go on does so at last, and what is sent arrives at last: without that nobody need ever decide.
fair weak Coordinator, ResourceManager, heal, restart

satisfies Transactions with {
  Participant = ResourceManager,
  outcome = { r: match r.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for r in ResourceManager },
  agreed = { r for r in ResourceManager where r.vote ∈ {Prepared, Committed} }
}

/// C: a link in each direction between the coordinator and every manager; there is none between managers.
type Link = ToCoordinator(manager: ResourceManager) | ToManager(manager: ResourceManager)

define arrived =
  { ToCoordinator(r) for r in coordinator.prepared }
    ∪ { ToManager(r) for r in ResourceManager where r.vote = Committed }

satisfies Channels with {
  Link = Link,
  links = Link,
  sentOver = { ToCoordinator(r) for r in ResourceManager where sent(Ready from r) }
    ∪ { ToManager(r) for r in ResourceManager where sent(Commit to r) ∨ sent(Abort to r) },
  receivedOver = arrived
}

satisfies NetworkFaults with {
  Link = Link,
  cut = { ToCoordinator(r) for r in ResourceManager where partitioned(r, coordinator) }
    ∪ { ToManager(r) for r in ResourceManager where partitioned(coordinator, r) },
  receivedOver = arrived
}

/// The protocol does what it is for: seen without its messages, each step is one of TCommit, or changes nothing there.
refines TCommit with { ResourceManager.vote = vote }

reachable EveryoneCommits: ∀ r ∈ ResourceManager: r.vote = Committed
reachable EveryoneAborts: ∀ r ∈ ResourceManager: r.vote = Aborted
reachable RefusesByItself: ∃ r ∈ ResourceManager: r.vote = Aborted ∧ coordinator.decision = Open

/// All are prepared, the coordinator commits, and one manager learns it before the others do.
run everyoneCommits {
  r1.prepare; r2.prepare; r3.prepare
  deliver Ready from r1 to coordinator
  deliver Ready from r2 to coordinator
  expect disabled coordinator.commit
  deliver Ready from r3 to coordinator
  coordinator.commit
  deliver Commit from coordinator to r2
  expect r2.vote = Committed ∧ r1.vote = Prepared
  expect disabled coordinator.abort
  deliver Commit from coordinator to r1
  deliver Commit from coordinator to r3
  expect ∀ r ∈ ResourceManager: r.vote = Committed
}

/// One manager refuses, so the coordinator can't commit any more.
run oneRefuses {
  r1.prepare; r2.chooseToAbort
  deliver Ready from r1 to coordinator
  expect disabled coordinator.commit
  coordinator.abort
  deliver Abort from coordinator to r1
  expect r1.vote = Aborted
}

/// A manager that is prepared is bound: it can't abort any more, and has to wait for the coordinator.
run preparedIsBound {
  r1.prepare
  expect disabled r1.chooseToAbort
  expect disabled r1.prepare
}

check default { } expect holds, states 288, transitions 1146
check seven { Managers = 7 } expect holds, states 296448
/// The price of the protocol: when the coordinator fails, everybody who is prepared waits for ever.
check blocks { crash.of = Coordinator, crash.total = 1, crash.restart = False } expect deadlocks
/// The same said as a property of behaviours: they vote, and never learn what became of the transaction.
check blocksForEver { crash.of = Coordinator, crash.total = 1, crash.restart = False } expect violates Termination
/// Whoever fails comes back, the coordinator and managers, also twice.
check recovers { crash.total = 2 } expect holds
/// A partition that heals only delays.
check partitioned { partition.total = 1 } expect holds
/// Six managers, and two failures anywhere.
check deep { Managers = 6, crash.total = 2 } expect holds
