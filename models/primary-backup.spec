use "../spec/storage.spec"

/// Primary-backup replication with failover, based on PacificA. The primary orders all requests and replies once every backup has
/// the request. A configuration manager assigns the roles and accepts the first change proposed for each version. One surviving
/// replica is therefore enough, and false suspicions are safe: a deposed primary can never get its successor's acknowledgement.
///
/// In the paper, the primary serves queries locally under a lease. This model trusts no clocks, and orders queries like updates.
model PrimaryBackup
  cites "Lin, Yang, Zhang & Zhou, PacificA: Replication in Log-Based Distributed Storage Systems, 2008", "§2"
  cites "分布式架构理论", "ReplicationStrategy::PrimaryBackup"
  cites "Rust分布式系统深度分析 2025版", "RecoveryStrategy::PrimaryBackup"

param Replicas = 2
/// The number of replicas in the initial configuration. The others start as candidates.
param Founders = Replicas
param Requests = 2
param Versions = 2
/// Two unsafe shortcuts: replying before the backups have a request, and serving queries locally without a lease.
param AnswersEarly = False
param ReadsAlone = False

type Request = symmetric q[1..Requests]
/// A serial number: a position in the order of requests.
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

/// A generic service: each result depends on all requests so far, and a repeated request is executed only once.
object Service {
  state executed: List = []
  op read(): List { return executed }
  op execute(request: Request): List {
    if request ∉ executed { append request to executed }
    return executed[1..indexOf(executed, request)]
  }
}
/// An operation spans from its arrival to the first reply. Clients see a longer interval, which only permits more linearizations.
type Client = Sender(request: Request) | Reader
history ops: Service by Client

define first: Configuration = { version: 0, primary: r1, backups: { r for r in Replica where index(r) ∈ 2..Founders } }

process Manager as manager {
  durable config: Configuration = first

  /// §2.2: among proposals based on the same version, the first wins.
  on Propose when msg.config.version = config.version + 1 { config := msg.config; broadcast Install { config } }
}

process Replica as r[1..Replicas] ordered {
  durable config: Configuration = first
  /// The configuration that this replica has proposed to the manager. It proposes at most one per version.
  durable proposal: Option<Configuration> = None
  durable prepared: List = []
  durable committed: Serial = 0
  /// Whether this replica's prepared list is a prefix of the primary's.
  durable reconciled: Bool = True
  /// Primary only: the length of its prepared list when the current version began.
  durable inherited: Serial = 0
  /// Primary only: the serial number that each replica has acknowledged in this version.
  volatile acked: Map<Replica, Serial> = { r: 0 for r in Replica }

  define version = config.version
  define isPrimary = config.primary = self
  /// The primary waits for a candidate as soon as it proposes it, because it may join and take over before the primary finds out.
  define awaited = config.backups ∪ (if proposal = None then {} else proposal.value.backups)

  // ------------------------------------------------------------------------------------------------- §2.1 replication

  /// The primary orders a new request. A client that gets no reply retries.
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

  /// §2.4: the primary records the acknowledgement, and proposes a candidate that has caught up as a backup.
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

  /// A suspicion may arise at any time and may be false. The primary removes a backup, or a backup replaces the primary.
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

  /// A new primary keeps every prepared request, because the old primary may already have replied to it.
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

  /// The replica atomically replaces its uncommitted requests with those of the primary.
  on Reconcile when msg.version = version ∧ ¬reconciled {
    prepared := prepared[1..committed] + msg.requests
    reconciled := True
    report()
  }
}

/// A permanent crash needs no separate fault: it is equivalent to taking no more steps.
fault restart { total: 0 }

define members = manager.config.backups ∪ {manager.config.primary}

/// §2.1 and §2.4, commit and reconfiguration invariants: every current member has prepared all that any replica has committed.
invariant CommitInvariant: ∀ p ∈ Replica, q ∈ members: p.prepared[1..p.committed] = q.prepared[1..p.committed]

/// An acknowledgement is valid only in its own version, because reconciliation in a later version may discard the request.
invariant AckedInThisVersion: ∀ p, r ∈ Replica:
  p.acked[r] > 0 ∧ r.config.version ≤ p.config.version
    → r.config = p.config ∧ r.reconciled ∧ len(r.prepared) ≥ p.acked[r]

invariant Linearizable: linearizable(ops)

/// There is one shard, whose data items are the positions in the list. A removed replica keeps its data.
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

/// Once suspicions stop, every replica eventually commits all of the primary's requests.
property CatchesUp: ◇ □ ∀ r ∈ Replica: r.committed = len(manager.config.primary.prepared)

reachable FailedOver: manager.config.primary ≠ r1 ∧ manager.config.primary.committed = Requests
/// A candidate's beacon is enough to admit it, even if there are no requests.
reachable AdmittedWhileIdle: r2 ∈ members ∧ r1.prepared = []
terminal when True

/// A failover, after which the old primary rejoins as a backup.
check default { } expect holds
/// The old and the new primary have different prepared lists during the failover.
check rivals { Versions = 1 } checks CommitInvariant, Linearizable expect holds
check three { Replicas = 3, Requests = 1, Versions = 1 } checks CommitInvariant expect holds
/// A candidate is admitted and takes over, and any process may restart.
check candidate { Founders = 1, Requests = 1, restart.total = 1 } checks CommitInvariant, AdmittedWhileIdle expect holds
/// A failover loses a request that was already acknowledged to the client.
check answersEarly { AnswersEarly = True } expect violates Linearizable
/// A deposed primary serves a stale read, because it does not know that it was replaced.
check readsAlone { ReadsAlone = True, Requests = 1 } expect violates Linearizable
check deep { Versions = 3, restart.total = 1 } checks CommitInvariant, Linearizable expect holds
/// Like `default`, but with one request, for a quick search.
check small { Requests = 1 } expect holds
