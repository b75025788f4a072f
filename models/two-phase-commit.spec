use "../spec/transactions.spec"
use "../spec/system.spec"
use "../spec/faults.spec"
use "transaction-commit.spec"

/// Two-phase commit, from Gray and Lamport's "Consensus on Transaction Commit" (2006), with the same states and transitions
/// as TwoPhase.tla. The coordinator (the paper's transaction manager) sends no prepare request; resource managers prepare
/// spontaneously. It can commit only if all are prepared, but can abort unilaterally. No message is lost permanently.
///
/// Like TwoPhase.tla, the `default` configuration has no crashes. In checks that enable them, a process restarts with
/// its durable state. The coordinator logs only its decision to commit, and otherwise presumes an abort (Mohan, Lindsay
/// and Obermarck, TODS 1986).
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

network set  // sent messages stay in the network, so they may be delayed, duplicated or never delivered

process Coordinator as coordinator {
  /// The commit record, which is the coordinator's only durable state. After a restart, `decision` is recovered from it.
  durable committed: Bool = False
  volatile decision: Decision = if committed then Committed else Open
  volatile prepared: Set<ResourceManager> = {}

  // ------------------------------------------------------------------------------------------ phase 1: prepare

  /// §3.1: until it decides, the coordinator records which resource managers are prepared.
  on Ready from manager when decision = Open { insert manager into prepared }

  // ------------------------------------------------------------------------------------------- phase 2: commit

  /// §3.1: once all resource managers are prepared, the coordinator commits and broadcasts the decision.
  action commit when decision = Open ∧ prepared = ResourceManager {
    committed := True
    decision := Committed
    broadcast Commit
  }

  /// §3.1: the coordinator may abort at any time before it decides, for example on a timeout.
  action abort when decision = Open { decideToAbort() }

  procedure decideToAbort() {
    decision := Aborted
    broadcast Abort
  }

  // ------------------------------------------------------------------------------------------------- recovery

  /// With no commit record, the coordinator cannot have sent Commit. It has lost the votes, so it aborts.
  on restart { if decision = Open { decideToAbort() } }
}

process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working

  /// §3.1: a prepared resource manager is able to commit, and can no longer abort unilaterally.
  action prepare when vote = Working {
    vote := Prepared
    send Ready to coordinator
  }

  /// §3.1: before preparing, a resource manager may abort. It sends nothing, and the coordinator eventually aborts too.
  action chooseToAbort when vote = Working { vote := Aborted }

  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}

/// Crashes and partitions are off by default. Some of the checks below enable them.
fault crash { total: 0 }
fault partition { total: 0 }
/// Enabled steps eventually happen, and sent messages are eventually delivered. Termination depends on this.
fair weak Coordinator, ResourceManager, heal, restart
terminal when ∀ r ∈ ResourceManager: r.vote ∈ {Committed, Aborted}

satisfies Transactions with {
  Participant = ResourceManager,
  outcome = { r: match r.vote { Committed: Committed, Aborted: Aborted, _: Undecided } for r in ResourceManager },
  agreed = { r for r in ResourceManager where r.vote ∈ {Prepared, Committed} }
}

/// There is one link in each direction between the coordinator and each resource manager, and none between managers.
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

/// The protocol implements TCommit: with the messages hidden, every step is a TCommit step or a stuttering step.
refines TCommit with { ResourceManager.vote = vote }

reachable EveryoneCommits: ∀ r ∈ ResourceManager: r.vote = Committed
reachable EveryoneAborts: ∀ r ∈ ResourceManager: r.vote = Aborted
reachable RefusesByItself: ∃ r ∈ ResourceManager: r.vote = Aborted ∧ coordinator.decision = Open

/// All resource managers prepare, the coordinator commits, and r2 learns the decision first.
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

/// One resource manager aborts, so the coordinator can no longer commit.
run oneRefuses {
  r1.prepare; r2.chooseToAbort
  deliver Ready from r1 to coordinator
  expect disabled coordinator.commit
  coordinator.abort
  deliver Abort from coordinator to r1
  expect r1.vote = Aborted
}

/// A prepared resource manager cannot abort, and must wait for the coordinator.
run preparedIsBound {
  r1.prepare
  expect disabled r1.chooseToAbort
  expect disabled r1.prepare
}

check default { } expect holds, states 288, transitions 1146
check seven { Managers = 7 } expect holds, states 296448
/// Two-phase commit is blocking: if the coordinator crashes permanently, prepared resource managers wait forever.
check blocks { crash.of = Coordinator, crash.total = 1, crash.restart = False } expect deadlocks
/// The same weakness as a liveness violation: resource managers vote but never learn the outcome.
check blocksForEver { crash.of = Coordinator, crash.total = 1, crash.restart = False } expect violates Termination
/// Up to two crashes of any process, each followed by a restart.
check recovers { crash.total = 2 } expect holds
/// A partition that heals only delays the decision.
check partitioned { partition.total = 1 } expect holds
/// Six resource managers, and up to two crashes of any process.
check deep { Managers = 6, crash.total = 2 } expect holds
