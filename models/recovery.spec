use "../spec/storage.spec"

/// Crash recovery of a replicated store, after PostgreSQL with synchronous standbys and a failover manager. Each replica has a
/// checkpoint and a write-ahead log. After a restart it replays the log over the checkpoint. A replica that has lost its disk, or
/// that needs records which the primary has truncated, copies the primary's checkpoint in parts and then the rest of the log.
///
/// Configurations change as in `primary-backup.spec`, but a member is a disk, not a name. A replica with an empty disk cannot tell
/// a first start from a loss of data, so it draws a new disk id, and counts for nothing until the primary has it admitted.
///
/// A checkpoint is identified by its position in the log. Its content, and the state in memory, are ghosts.
model Recovery
  cites "The PostgreSQL Global Development Group, PostgreSQL Documentation", "Reliability and the Write-Ahead Log", "High Availability, Load Balancing, and Replication"
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

param Replicas = 2
/// The number of members of the first configuration. The other replicas join later.
param Founders = Replicas
/// The minimum number of members, and so of disks that hold a record before it is acknowledged.
param Copies = 2
/// The number of parts in which a checkpoint is transferred.
param Parts = 2
/// The number of characters at which the implementation ends a message. It fetches the last part until it has all the content.
param ChunkSize = 500000
/// A replica writes a checkpoint after at most this many records.
param Interval = 2
param Requests = 1
param Epochs = 2
/// How often a disk is lost.
param Wipes = 1
param Disks = Replicas + Wipes
assume Copies ≤ Founders ∧ Founders ≤ Replicas ∧ ChunkSize > 0

type Request = symmetric q[1..Requests]
type Disk = symmetric d[1..Disks]
type Position = 0..Requests
type List = Seq<Request, Requests>
type Part = 1..Parts
type Epoch = 0..Epochs
type Members = Map<Replica, Option<Disk>>
type Configuration = { epoch: Epoch, primary: Replica, members: Members }

message Register { disk: Disk } from Replica to Manager
message Propose { config: Configuration } from Replica to Manager
message Install { config: Configuration } from Manager to Replica
/// The primary's log from a position to its end.
message Records { epoch: Epoch, after: Position, requests: List } from Replica to Replica
message Ack { epoch: Epoch, disk: Disk, position: Position } from Replica to Replica
message Commit { epoch: Epoch, position: Position } from Replica to Replica
/// Asks for the records after a position or, if they are truncated, for a part of the checkpoint.
message Fetch { epoch: Epoch, after: Position, part: Part } from Replica to Replica
message Chunk { epoch: Epoch, position: Position, part: Part } from Replica to Replica

network set

/// The requests that have been acknowledged to clients, in order. Reads are requests too.
ghost acknowledged: List = []

define unconfigured: Configuration = { epoch: 0, primary: r1, members: { r: None for r in Replica } }
define namesOf(members: Members) = { r for r in Replica where members[r] ≠ None }
define founders = { r for r in Replica where index(r) ≤ Founders }

process Manager as manager {
  durable config: Configuration = unconfigured
  volatile registered: Members = unconfigured.members

  /// The first configuration consists of the founders' disks.
  on Register from replica when config.epoch = 0 ∧ replica ∈ founders ∧ registered[replica] = None {
    registered[replica] := Some(msg.disk)
    if namesOf(registered) = founders { install({ epoch: 1, primary: r1, members: registered }) }
  }

  /// Of the proposals for one epoch, the first wins.
  on Propose when msg.config.epoch = config.epoch + 1 { install(msg.config) }

  procedure install(next: Configuration) {
    config := next
    registered := unconfigured.members
    broadcast Install { config }
  }
}

process Replica as r[1..Replicas] ordered {
  durable disk: Option<Disk> = None
  durable config: Configuration = unconfigured
  durable proposal: Option<Configuration> = None
  /// The number of records that the checkpoint covers.
  durable checkpointed: Position = 0
  /// The number of records that have been removed from the front of the log.
  durable truncated: Position = 0
  durable log: List = []
  durable committed: Position = 0
  /// Whether the log is known to be a prefix of the current primary's, with every record that earlier epochs committed.
  durable verified: Bool = True
  /// For each part received so far, the position of the checkpoint that it belongs to.
  volatile staged: Seq<Position, Parts> = []
  /// Primary only: the position that each standby has acknowledged in this epoch.
  volatile acked: Map<Replica, Position> = { r: 0 for r in Replica }
  /// The requests whose effects are in the checkpoint, and in memory.
  ghost image: List = []
  ghost store: Seq<Request, 2 * Requests> = []
  /// Whether the last replay found records that the checkpoint already covered.
  ghost hasSkipped: Bool = False

  define epoch = config.epoch
  define end = truncated + len(log)
  define records(after: Int, upTo: Int): List = log[after-truncated+1..upTo-truncated]
  define isMember = disk ≠ None ∧ config.members[self] = disk
  define isPrimary = isMember ∧ config.primary = self
  /// Messages for the primary can also reach the empty disk that has replaced it.
  define leadsIn(given: Epoch) = isPrimary ∧ given = epoch
  define standbys = namesOf(config.members) ∖ {config.primary}
  /// The end of the part of the log that the primary is known to share.
  define trusted = if verified then end else committed

  // --------------------------------------------------------------------------------------------- start and restart

  /// The replica starts on an empty disk: its first, or the replacement of a lost one.
  action format(id in Disk) bound isUnused(id) ∧ (disk = None ∨ wipes < Wipes) {
    disk := Some(id)
    config := unconfigured
    proposal := None
    checkpointed := 0
    truncated := 0
    log := []
    committed := 0
    verified := True
    staged := []
    acked := { r: 0 for r in Replica }
    image := []
    store := []
    send Register { disk: id } to manager
  }

  /// Replay skips the records that are both in the checkpoint and in the log. It writes nothing, so a crash just repeats it.
  on restart {
    store := image + records(checkpointed, committed)
    hasSkipped := truncated < checkpointed
  }

  // --------------------------------------------------------------------------------------------------- checkpoints

  action checkpoint when checkpointed < committed { save() }

  procedure save() {
    checkpointed := committed
    image := store
  }

  /// A separate write, so that a crash can fall between the two.
  action truncate when truncated < checkpointed { discardUpTo(checkpointed) }

  procedure discardUpTo(position: Position) {
    log := records(position, end)
    truncated := position
  }

  procedure applyUpTo(position: Position) {
    if position ≤ committed { return }
    store := store + records(committed, position)
    committed := position
    if committed - checkpointed ≥ Interval { save() }
  }

  // --------------------------------------------------------------------------------------------------- replication

  action request(request in Request) when isPrimary ∧ request ∉ log bound end < Requests {
    broadcast Records { epoch, after: end, requests: [request] }
    append request to log
    commit()
  }

  /// A verified replica extends its log. Any other, such as a former primary, atomically replaces its uncommitted records.
  on Records when msg.epoch = epoch ∧ msg.after ≤ trusted ∧ (verified → msg.after + len(msg.requests) > end) {
    log := records(truncated, trusted) + msg.requests[trusted-msg.after+1..len(msg.requests)]
    verified := True
    acknowledge()
  }

  procedure acknowledge() { send Ack { epoch, disk: disk.value, position: end } to config.primary }

  on Ack from replica
      when leadsIn(msg.epoch) ∧ config.members[replica] = Some(msg.disk) ∧ msg.position > acked[replica] {
    acked[replica] := msg.position
    commit()
  }

  /// A disk that holds every committed record is admitted, in place of any earlier disk of that replica.
  on Ack from replica
      when leadsIn(msg.epoch) ∧ config.members[replica] ≠ Some(msg.disk) ∧ msg.position ≥ committed ∧ proposal = None
      bound epoch < Epochs {
    propose(config.members with { [replica]: Some(msg.disk) })
  }

  /// Every standby must acknowledge in this epoch, which fences a deposed primary. Nothing is committed while a proposal is
  /// pending, because a new member may take over before the primary learns that it was admitted.
  procedure commit() {
    let position = min({end} ∪ { acked[r] for r in standbys })
    if proposal ≠ None ∨ position ≤ committed { return }
    applyUpTo(position)
    acknowledged := acknowledged + store[len(acknowledged)+1..position]
    broadcast Commit { epoch, position }
  }

  on Commit when msg.epoch = epoch ∧ verified { applyUpTo(min(msg.position, end)) }

  // ------------------------------------------------------------------------------------------------ state transfer

  action heartbeat when epoch > 0 { report() }

  procedure report() {
    if isPrimary {
      broadcast Commit { epoch, position: committed }
      if end > committed { broadcast Records { epoch, after: committed, requests: records(committed, end) } }
    } else if config.primary ≠ self {
      if verified { acknowledge() }
      if ¬verified ∨ ¬isMember { fetch() }
    }
  }

  procedure fetch() { send Fetch { epoch, after: trusted, part: len(staged) + 1 } to config.primary }

  on Fetch when leadsIn(msg.epoch) {
    if msg.after < truncated {
      reply Chunk { epoch, position: checkpointed, part: msg.part }
    } else {
      reply Records { epoch, after: msg.after, requests: records(msg.after, end) }
    }
  }

  /// The parts are staged in memory. The disk changes only when all parts of one checkpoint have arrived.
  on Chunk when msg.epoch = epoch ∧ msg.position > committed ∧ msg.part = len(staged) + 1 {
    if staged ≠ [] ∧ msg.position ≠ head(staged) {
      require msg.position > head(staged)
      staged := []  // the source has written a newer checkpoint
    } else {
      append msg.position to staged
      if len(staged) = Parts { restore(msg.position) }
    }
    fetch()
  }

  /// Later records stay in the log, because they may have been acknowledged.
  procedure restore(position: Position) {
    image := if staged = [position for part in Part] then acknowledged[1..position] else []
    store := image
    staged := []
    discardUpTo(position)
    checkpointed := position
    committed := position
  }

  // ------------------------------------------------------------------------------------------------------ failover

  /// A standby replaces the primary, or the primary removes a standby. The suspicion may be false. A primary that cannot be
  /// spared stays a member, because its disk may be the only other copy.
  action suspect(peer in Replica)
      when isMember ∧ proposal = None ∧ (if isPrimary then peer ∈ standbys ∧ hasSpare else peer = config.primary)
      bound epoch < Epochs {
    propose(if hasSpare then config.members with { [peer]: None } else config.members)
  }

  define hasSpare = len(namesOf(config.members)) > Copies

  procedure propose(members: Members) {
    proposal := Some({ epoch: epoch + 1, primary: self, members: members })
    send Propose { config: proposal.value } to manager
  }

  /// A transfer from the previous primary is abandoned, because the new one may have an older checkpoint.
  on Install when disk ≠ None ∧ msg.config.epoch > epoch {
    config := msg.config
    proposal := None
    verified := isPrimary ∨ (isMember ∧ end = committed)
    staged := []
    acked := { r: 0 for r in Replica }
    if isPrimary { commit() }
    report()
  }
}

/// Disk ids are random, and never repeat.
define isUnused(id: Disk) = ¬sent(Register { disk: id })
define wipes = sum(max(0, count(id in Disk where sent(Register { disk: id } from r)) - 1) for r in Replica)

/// A permanent crash needs no separate fault: it is equivalent to taking no more steps.
fault restart { total: 0 }

/// The members of the current configuration that still have their disks.
define intact = { r for r in Replica where r.disk ≠ None ∧ manager.config.members[r] = r.disk }

/// On every member, the checkpoint and the log together hold everything that was acknowledged.
invariant Durable: ∀ r ∈ intact: r.image + r.records(r.checkpointed, len(acknowledged)) = acknowledged
/// The loss of fewer than `Copies` disks leaves a member that can take over.
invariant Survives:
  manager.config.epoch > 0 ∧ wipes < Copies → intact ≠ {} ∧ manager.config.primary ∈ namesOf(manager.config.members)
/// After any restart or transfer, each acknowledged request up to the commit point has taken effect once, in order.
invariant ExactState: ∀ r ∈ Replica: len(r.store) = r.committed ∧ r.store = acknowledged[1..r.committed]
/// A replica acknowledges and applies only records that the primary of its epoch has too.
invariant Verified: ∀ p, r ∈ Replica:
  p.isPrimary ∧ r.epoch = p.epoch ∧ r.verified
    → r.end ≤ p.end ∧ r.records(max(p.truncated, r.truncated), r.end) = p.records(max(p.truncated, r.truncated), r.end)
/// The primary counts only what a member's own disk has acknowledged in this epoch. Anything else could lose data, though only
/// after more failovers or with more replicas than these checks have.
invariant Fenced: ∀ p, r ∈ Replica:
  p.acked[r] > 0
    → p.isPrimary ∧ sent(Ack { epoch: p.epoch, disk: p.config.members[r].value, position: p.acked[r] } from r to p)
step invariant NoRollback: ∀ r ∈ Replica: r.disk = old(r.disk) → r.committed ≥ old(r.committed)
/// A restart replays fewer than `Interval` records.
invariant BoundedReplay: ∀ r ∈ Replica: r.committed - r.checkpointed < Interval

/// The store is one shard, whose items are the positions of the log. Replicas outside the configuration hold copies too.
type Index = 1..Requests
type Shard = | Whole
define itemAt(r: Replica, i: Index) =
  if i ≤ len(r.image) then Some(r.image[i]) else if i ∈ r.truncated+1..r.end then Some(r.log[i - r.truncated]) else None
satisfies Storage only { StorageConsistency, SomeReplica } with {
  Data = Index,
  Shard = Shard,
  Replica = Replica,
  Content = Request,
  shardOf = { i: Whole for i in Index },
  replicasOf = { s: intact for s in Shard },
  content = { r: { i: itemAt(r, i) for i in Index } for r in Replica },
  valid = { s for s in Shard where manager.config.epoch > 0 ∧ wipes < Copies },
  unsettled = { i for i in Index where i > len(acknowledged) }
}

fair weak Manager,
  Replica.heartbeat,
  Replica.truncate,
  deliver Records,
  deliver Ack,
  deliver Commit,
  deliver Fetch,
  deliver Chunk,
  deliver Install

/// Once every replica is an intact member and suspicions stop, all of them apply the primary's whole log.
property CatchesUp: ◇ □ intact = Replica → ◇ □ ∀ r ∈ Replica: r.committed = manager.config.primary.end

reachable Acknowledges: len(acknowledged) = Requests
reachable FailedOver: r2.isPrimary ∧ r2.committed > 0
reachable InTransfer: ∃ r ∈ Replica: r.staged ≠ []
/// The manager has replaced a lost disk, which some replica still takes for a member.
reachable Readmitted: intact = Replica ∧ acknowledged ≠ [] ∧ ∃ r, s ∈ Replica: s.config.members[r] ∉ {None, r.disk}
reachable SkipsOnReplay: ∃ r ∈ Replica: r.hasSkipped
/// A replica that is not a member keeps asking for records after its first copy.
reachable Polls: sent(Fetch { epoch: 1, after: 1 }) ∧ ¬sent(Chunk)
terminal when True

/// Any disk is lost, and a standby takes over or the new disk is admitted.
check default { }
  checks Durable, Survives, ExactState, Verified, Fenced, NoRollback, BoundedReplay, CatchesUp, Acknowledges, FailedOver, InTransfer, Readmitted, Polls, StorageConsistency, SomeReplica
  expect holds
/// A failover without a lost disk, for a quick search.
check small { Wipes = 0 } checks Durable, Survives, ExactState, CatchesUp, Acknowledges, FailedOver expect holds
/// A process restarts between a checkpoint and its truncation, or during a transfer.
check restarts { Epochs = 1, restart.total = 1 } checks Durable, ExactState, SkipsOnReplay expect holds
/// The primary starts alone and admits a standby. Both then compete to remove the other.
check spare { Founders = 1, Copies = 1, Wipes = 0, Epochs = 3 } checks Durable, Survives, Verified, Fenced expect holds
check three { Replicas = 3, Wipes = 0, Epochs = 1 } checks Durable, ExactState expect holds
/// The source writes a second checkpoint during a transfer.
check twoRecords { Requests = 2, Epochs = 1 } checks Durable, ExactState, NoRollback, BoundedReplay expect holds
/// The old and the new primary log different requests.
check rivals { Requests = 2, Wipes = 0, Parts = 1 } checks Durable, ExactState, StorageConsistency expect holds
/// A former primary that was removed returns with a record that was never committed.
check returns { Requests = 2, Wipes = 0, Copies = 1, Parts = 1, Interval = 1 } checks ExactState expect holds
/// A new primary admits a disk before it has learnt what its predecessor committed.
check readmits { Epochs = 3, Parts = 1, Interval = 1 } checks Durable expect holds
check deep { Requests = 2, Parts = 1, restart.total = 1 }
  checks Durable, Survives, ExactState, BoundedReplay
  expect holds
