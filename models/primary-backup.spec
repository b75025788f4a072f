use "../spec/storage.spec"

/// Primary–backup replication with failover, after PacificA. The primary orders all requests, and answers one when all of its
/// backups have it. Who is what is up to a configuration manager, which takes the first change that is proposed for each version.
/// So one replica is enough to go on, and a suspicion may be wrong: a deposed primary waits for its successor in vain.
///
/// The paper's primary answers queries alone, under leases. Here no clock is trusted, and queries are ordered like updates.
model PrimaryBackup
  cites "Lin, Yang, Zhang & Zhou, PacificA: Replication in Log-Based Distributed Storage Systems, 2008", "§2"
  cites "分布式架构理论", "ReplicationStrategy::PrimaryBackup"
  cites "Rust分布式系统深度分析 2025版", "RecoveryStrategy::PrimaryBackup"

param Replicas = 2
/// So many are in the first configuration. The others are candidates.
param Founders = Replicas
param Requests = 2
param Versions = 2
/// Two shortcuts: the primary answers before its backups have a request; it answers queries alone, without a lease.
param AnswersEarly = False
param ReadsAlone = False

type Request = symmetric q[1..Requests]
/// A place in the order of requests.
type Serial = 0..Requests
type List = Seq<Request, Requests>
type Version = 0..Versions
type Configuration = { version: Version, primary: Replica, backups: Set<Replica> }

message Prepare { version: Version, serial: Serial, request: Request } from Replica to Replica
message Prepared { version: Version, serial: Serial } from Replica to Replica
message Commit { version: Version, serial: Serial } from Replica to Replica
message Fetch { version: Version, serial: Serial } from Replica to Replica
message Reconcile { version: Version, requests: List } from Replica to Replica
message Propose { config: Configuration } from Replica to Manager
message Install { config: Configuration } from Manager to Replica

network set

/// Any service: a result depends on all requests up to this one, and a request that comes again is executed once.
object Service {
  state executed: List = []
  op read(): List { return executed }
  op execute(request: Request): List {
    if request ∉ executed { append request to executed }
    return executed[1..indexOf(executed, request)]
  }
}
/// An operation lasts from its arrival until the first answer leaves. Clients see it last longer, which only allows more orders.
type Client = Sender(request: Request) | Reader
history ops: Service by Client

define first: Configuration = { version: 0, primary: r1, backups: { r for r in Replica where index(r) ∈ 2..Founders } }

process Manager as manager {
  durable config: Configuration = first

  /// §2.2: of proposals that build on the same version, the first wins.
  on Propose when msg.config.version = config.version + 1 { config := msg.config; broadcast Install { config } }
}

process Replica as r[1..Replicas] ordered {
  durable config: Configuration = first
  /// What it has asked the manager for: one change in each version.
  durable proposal: Option<Configuration> = None
  durable prepared: List = []
  durable committed: Serial = 0
  /// Its list is a prefix of the primary's.
  durable reconciled: Bool = True
  /// Of the primary: how long its list was when the version began,
  durable inherited: Serial = 0
  /// and how much of it the others have acknowledged since.
  volatile acked: Map<Replica, Serial> = { r: 0 for r in Replica }

  define version = config.version
  define isPrimary = config.primary = self
  /// A candidate counts from the proposal on: it may be a backup, and take over, before the primary hears of it.
  define awaited = config.backups ∪ (if proposal = None then {} else proposal.value.backups)

  // ------------------------------------------------------------------------------------------------- §2.1 replication

  /// A client that hears nothing asks again.
  action request(request in Request) when isPrimary ∧ request ∉ prepared {
    if idle(ops, Sender(request)) { invoke ops.execute(request) by Sender(request) }
    append request to prepared
    broadcast Prepare { version, serial: len(prepared), request }
    if AnswersEarly { answer(len(prepared)) }
    commit()
  }

  on Prepare when msg.version = version ∧ reconciled ∧ msg.serial = len(prepared) + 1 {
    append msg.request to prepared
    report()
  }

  /// §2.4: a candidate that has caught up is proposed as a backup.
  on Prepared from replica
      when msg.version = version ∧ msg.serial ≥ acked[replica]
      bound version < Versions ∨ replica ∈ config.backups {
    acked[replica] := msg.serial
    commit()
    if replica ∉ config.backups ∧ msg.serial ≥ committed ∧ proposal = None { propose(config.backups ∪ {replica}) }
  }

  procedure commit() {
    let serial = min({len(prepared)} ∪ { acked[r] for r in awaited })
    if serial ≤ committed { return }
    for next in committed+1..serial { answer(next) }
    committed := serial
    report()
  }

  procedure answer(serial: Serial) {
    if ¬idle(ops, Sender(prepared[serial])) { respond ops with prepared[1..serial] by Sender(prepared[serial]) }
  }

  action read when ReadsAlone ∧ isPrimary ∧ committed ≥ inherited {
    invoke ops.read() by Reader
    respond ops with prepared[1..committed] by Reader
  }

  on Commit when msg.version = version ∧ reconciled { committed := max(committed, min(msg.serial, len(prepared))) }

  // ------------------------------------------------------------------------------------------- §2.3 failure detection

  action beacon { report() }

  procedure report() {
    if isPrimary {
      broadcast Commit { version, serial: committed }
    } else if reconciled {
      send Prepared { version, serial: len(prepared) } to config.primary
    } else {
      send Fetch { version, serial: committed } to config.primary
    }
  }

  /// At any time, rightly or not: the primary drops a backup, or a backup takes the primary's place.
  action suspect(peer in Replica)
      when proposal = None
        ∧ (if isPrimary then peer ∈ config.backups else peer = config.primary ∧ self ∈ config.backups)
      bound version < Versions {
    propose(config.backups ∖ {self, peer})
  }

  procedure propose(backups: Set<Replica>) {
    proposal := Some({ version: version + 1, primary: self, backups: backups })
    send Propose { config: proposal.value } to manager
  }

  // ---------------------------------------------------------------------------------------------- §2.4 reconciliation

  /// A new primary keeps all that it has prepared: the old one may have answered it.
  on Install when msg.config.version > version {
    config := msg.config
    proposal := None
    reconciled := isPrimary
    inherited := if isPrimary then len(prepared) else 0
    acked := { r: 0 for r in Replica }
    if isPrimary { commit() }
    report()
  }

  on Fetch when msg.version = version { reply Reconcile { version, requests: prepared[msg.serial+1..inherited] } }

  /// What is not committed gives way to the primary's list, in one write.
  on Reconcile when msg.version = version ∧ ¬reconciled {
    prepared := prepared[1..committed] + msg.requests
    reconciled := True
    report()
  }
}

/// Staying down needs no fault of its own: it is like taking no more steps.
fault restart { total: 0 }

define members = manager.config.backups ∪ {manager.config.primary}

/// §2.1 and §2.4, the commit and reconfiguration invariants: what anybody has committed, all that may take over have prepared.
invariant CommitInvariant: ∀ p ∈ Replica, q ∈ members: p.prepared[1..p.committed] = q.prepared[1..p.committed]

/// An acknowledgement counts in its own version only: by a later one, reconciliation may have taken the request away again.
invariant AckedInThisVersion: ∀ p, r ∈ Replica:
  p.acked[r] > 0 ∧ r.config.version ≤ p.config.version
    → r.config = p.config ∧ r.reconciled ∧ len(r.prepared) ≥ p.acked[r]

invariant Linearizable: linearizable(ops)

/// One shard, whose data are the places of the list. A replica that was dropped keeps what it has.
type Shard = | Only
type Place = 1..Requests
satisfies Storage only { StorageConsistency, SomeReplica } with {
  Data = Place,
  Shard = Shard,
  Replica = Replica,
  Content = Request,
  shardOf = { i: Only for i in Place },
  replicasOf = { s: members for s in Shard },
  content = { r: { i: if i ≤ len(r.prepared) then Some(r.prepared[i]) else None for i in Place } for r in Replica },
  valid = Shard,
  unsettled = { i for i in Place where i > manager.config.primary.committed }
}

fair weak Manager,
  Replica.beacon,
  deliver Prepare,
  deliver Prepared,
  deliver Commit,
  deliver Fetch,
  deliver Reconcile,
  deliver Install

/// Once suspicions have ceased, all replicas commit all that the primary has.
property CatchesUp: ◇ □ ∀ r ∈ Replica: r.committed = len(manager.config.primary.prepared)

reachable FailedOver: manager.config.primary ≠ r1 ∧ manager.config.primary.committed = Requests
/// A candidate's beacon is enough.
reachable AdmittedWhileIdle: r2 ∈ members ∧ r1.prepared = []
terminal when True

/// A failover, and the old primary comes back as a backup.
check default { Requests = 1 } expect holds
/// Their lists differ meanwhile.
check rivals { Versions = 1 } checks CommitInvariant, Linearizable expect holds
check three { Replicas = 3, Requests = 1, Versions = 1 } checks CommitInvariant expect holds
/// A candidate is admitted and takes over, and anybody restarts.
check candidate { Founders = 1, Requests = 1, restart.total = 1 } checks CommitInvariant, AdmittedWhileIdle expect holds
/// A failover loses what was answered.
check answersEarly { AnswersEarly = True } expect violates Linearizable
/// A deposed primary does not know that it is.
check readsAlone { ReadsAlone = True, Requests = 1 } expect violates Linearizable
check deep { Versions = 3, restart.total = 1 } checks CommitInvariant, Linearizable expect holds
