use "../../spec/transactions.spec"

/// Two-phase commit (`two-phase-commit.spec`) with a coordinator that tells the managers to commit without having forced the
/// commit record to its log. When it fails and comes back, it finds no decision and presumes an abort: Mohan, Lindsay and
/// Obermarck (TODS 1986) let everything be presumed but this. One manager is committed, and the other aborted.
model ForgottenCommit
  cites "Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database Management System, TODS 1986", "presumed abort"
  cites "分布式架构理论", "§5.1"
  cites "分布式系统深度分析", "两阶段提交 (2PC)"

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

  /// The bug: it commits when everybody is prepared, and tells everybody, but does not write it down.
  action commit when decision = Open ∧ prepared = ResourceManager {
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

check default { crash.total = 1 } checks Atomicity expect violates Atomicity
