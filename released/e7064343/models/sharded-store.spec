/// A store whose shards move between replica groups while clients use them. The first node of a group is its primary. It
/// orders the shard's commands, and replies once every backup has applied them.
///
/// A controller numbers each shard's configurations with epochs. To move a shard, it names a new group and a source in the
/// current one. The source stops serving, which blocks every further reply, and copies the shard to the new group. The
/// controller activates that group once all its nodes are filled. A newer move may replace an unfinished one at any time.
///
/// The controller may choose any group, which covers every ring, every membership change and every false suspicion;
/// hash-ring.spec checks the choice itself. A request may reach any node at any time, which covers every stale routing table.
model ShardedStore
  cites "Lamport, Malkhi & Zhou, Vertical Paxos and Primary-Backup Replication, PODC 2009"
  cites "Day 49: 高级分布式系统语义分析", "定义 49.3"

param Nodes = 2
/// The maximum size of a group.
param Replicas = 2
param Shards = 1
/// The number of moves of each shard. The first one creates it.
param Epochs = 2
param Clients = 1
/// The number of requests of each client.
param Sequences = 2
/// The number of nodes on the implementation's initial ring. The others may join later.
param Founders = Nodes
assume Founders ≥ 1 ∧ Replicas ≥ 1 ∧ Shards ≥ 1

type Shard = 1..Shards
type Epoch = 0..Epochs
type Client = symmetric c[1..Clients]
type Sequence = 1..Sequences
type Request = { client: Client, sequence: Sequence }
/// The number of commands that a replica has applied.
type Version = 0..Clients*Sequences
/// A client's last command on a shard, and the version that it produced.
type Session = { client: Client, sequence: Sequence, version: Version }
type Data = { version: Version, sessions: Set<Session, Clients> }
type Group = Seq<Node, Replicas>
type Placement = { epoch: Epoch, group: Group }
type Phase = Absent | Frozen | Serving
/// A frozen replica belongs to a move. It is the source, or has received the copy.
type Role = { epoch: Epoch, group: Group, phase: Phase }

message Configure { placements: Map<Shard, Placement> } from Controller to Node
message HandOver { shard: Shard, epoch: Epoch, group: Group } from Controller to Node
/// For each shard, the epoch of the move for which the node has the data, or 0.
message Report { filled: Map<Shard, Epoch> } from Node to Controller
message Copy { shard: Shard, epoch: Epoch, data: Data } from Node to Node
message Replicate { shard: Shard, epoch: Epoch, version: Version, client: Client, sequence: Sequence } from Node to Node
message Ack { shard: Shard, epoch: Epoch, version: Version } from Node to Node

network set

define empty: Data = { version: 0, sessions: {} }
define nothingAcked: Map<Node, Version> = { n: 0 for n in Node }

/// A command returns its position in the shard's order, which determines its result in any deterministic store.
object Sequencer {
  state order: Seq<Request, Clients * Sequences> = []
  op execute(command: Request): Version {
    if command ∉ order { append command to order }
    return indexOf(order, command)
  }
}
/// A client may send its next request before the last is answered, so each request has its own caller in the history.
/// Four callers for each client are enough for Sequences ≤ 4, and keep the history small when a long log is validated.
type Caller = { client: Client, lane: 0..3 }
define callerOf(client: Client, sequence: Sequence): Caller = { client: client, lane: sequence mod 4 }
/// Shards are independent, so the history covers the first. An operation spans from an execution to the next reply.
history ops: Sequencer by Caller
/// The highest version that a reply has revealed.
ghost revealed: Map<Shard, Version> = { s: 0 for s in Shard }

process Controller as controller {
  /// The active group of each shard. It is empty until the first move has created the shard.
  durable placements: Map<Shard, Placement> = { s: { epoch: 0, group: [] } for s in Shard }
  durable moves: Map<Shard, Option<Placement>> = { s: None for s in Shard }
  /// The nodes of each pending move that have reported that they are filled.
  volatile filled: Map<Shard, Set<Node>> = { s: {} for s in Shard }

  define latest(shard: Shard) = match moves[shard] { Some(pending): pending.epoch, None: placements[shard].epoch }

  /// Only the active group is sure to have every answered command. A new shard is empty, so its primary creates it.
  define sources(shard: Shard, group: Group) =
    if placements[shard].epoch = 0 then {head(group)} else toSet(placements[shard].group)

  action move(shard in 1..Shards, group in Group, source in Node)
      when len(group) ∈ 1..Replicas ∧ len(toSet(group)) = len(group) ∧ source ∈ sources(shard, group)
      bound latest(shard) < Epochs {
    moves[shard] := Some({ epoch: latest(shard) + 1, group: group })
    filled[shard] := {}
    send HandOver { shard, epoch: latest(shard), group } to source
  }

  /// A new replica counts only once the whole group is filled.
  on Report from node {
    for shard in Shard where moves[shard] ≠ None ∧ msg.filled[shard] = latest(shard) {
      let pending = moves[shard].value
      if node ∈ pending.group { insert node into filled[shard] }
      if filled[shard] = toSet(pending.group) {
        placements[shard] := pending
        moves[shard] := None
        filled[shard] := {}
      }
    }
  }

  action announce { broadcast Configure { placements } }
}

process Node as n[1..Nodes] {
  durable roles: Map<Shard, Role> = { s: { epoch: 0, group: [], phase: Absent } for s in Shard }
  durable data: Map<Shard, Data> = { s: empty for s in Shard }
  /// At a primary, the version that each backup is known to have.
  volatile acked: Map<Shard, Map<Node, Version>> = { s: nothingAcked for s in Shard }

  define serves(shard: Shard, epoch: Epoch) = roles[shard].phase = Serving ∧ roles[shard].epoch = epoch
  define isPrimary(shard: Shard) = roles[shard].phase = Serving ∧ head(roles[shard].group) = self
  define others(shard: Shard) = toSet(roles[shard].group) ∖ {self}

  /// Reads are commands too, so a primary that has been replaced cannot answer them. A retry is not executed again.
  action request(client in Client, sequence in Sequence, shard in Shard) when isPrimary(shard) {
    if ∀ session ∈ data[shard].sessions: session.client = client → session.sequence < sequence {
      let caller = callerOf(client, sequence)
      if shard = 1 ∧ idle(ops, caller) { invoke ops.execute({ client: client, sequence: sequence }) by caller }
      apply(shard, client, sequence)
      let version = data[shard].version
      send Replicate { shard, epoch: roles[shard].epoch, version, client, sequence } to others(shard)
    }
    answer(shard, (choose session in data[shard].sessions where session.client = client).version)
  }

  on Replicate when serves(msg.shard, msg.epoch) ∧ msg.version = data[msg.shard].version + 1 {
    apply(msg.shard, msg.client, msg.sequence)
    reply Ack { shard: msg.shard, epoch: msg.epoch, version: msg.version }
  }

  on Ack from backup when serves(msg.shard, msg.epoch) ∧ msg.version > acked[msg.shard][backup] {
    let first = acked[msg.shard][backup] + 1
    acked[msg.shard][backup] := msg.version
    answer(msg.shard, first)
  }

  procedure apply(shard: Shard, client: Client, sequence: Sequence) {
    let version = data[shard].version + 1
    let kept = { session for session in data[shard].sessions where session.client ≠ client }
    data[shard] := { version: version, sessions: kept ∪ {{ client: client, sequence: sequence, version: version }} }
  }

  /// Replies to the commands from version `first` on that every replica has applied.
  procedure answer(shard: Shard, first: Int) {
    let committed = min({data[shard].version} ∪ { acked[shard][backup] for backup in others(shard) })
    revealed[shard] := max(revealed[shard], committed)
    for version in first..committed where shard = 1 {
      for session in data[shard].sessions where session.version = version {
        let caller = callerOf(session.client, session.sequence)
        if ¬idle(ops, caller) { respond ops with version by caller }
      }
    }
  }

  /// The report is also the node's heartbeat.
  on Configure {
    for shard in Shard where roles[shard].epoch ≤ msg.placements[shard].epoch {
      if ¬serves(shard, msg.placements[shard].epoch) { activate(shard, msg.placements[shard]) }
    }
    report()
  }

  /// A node of the active group starts to serve. Any other deletes its replica, but keeps the epoch to reject old copies.
  procedure activate(shard: Shard, placement: Placement) {
    let phase: Phase = if self ∈ placement.group then Serving else Absent
    become(shard, { epoch: placement.epoch, group: placement.group, phase: phase })
    if phase = Absent { data[shard] := empty }
    if isPrimary(shard) { for backup in others(shard) { acked[shard][backup] := data[shard].version } }
  }

  /// The old group cannot reply without the source, so the copy has every command that is ever answered there.
  on HandOver when msg.epoch > roles[msg.shard].epoch {
    become(msg.shard, { epoch: msg.epoch, group: [], phase: Frozen })
    send Copy { shard: msg.shard, epoch: msg.epoch, data: data[msg.shard] } to toSet(msg.group) ∖ {self}
    report()
  }

  /// The copy replaces the replica, which may have commands that the source never received.
  on Copy when msg.epoch > roles[msg.shard].epoch {
    become(msg.shard, { epoch: msg.epoch, group: [], phase: Frozen })
    data[msg.shard] := msg.data
    report()
  }

  procedure become(shard: Shard, role: Role) { roles[shard] := role; acked[shard] := nothingAcked }

  procedure report() {
    send Report {
      filled: { s: if roles[s].phase = Frozen then roles[s].epoch else 0 for s in Shard }
    } to controller
  }
}

fault restart { total: 0 }

invariant Linearizable: linearizable(ops)

/// Every replica that the controller counts has every command that has been answered.
invariant NothingLost: ∀ s ∈ Shard: ∀ n ∈ controller.placements[s].group: n.data[s].version ≥ revealed[s]

/// A primary owns a shard if it can still get a command applied by its whole group.
define owns(p: Node, s: Shard) = p.isPrimary(s) ∧ ∀ n ∈ p.others(s): n.roles[s].epoch = p.roles[s].epoch
invariant OneOwner: ∀ s ∈ Shard: count(p in Node where owns(p, s)) ≤ 1

define isSettled(s: Shard) =
  ∧ controller.moves[s] = None
  ∧ ∀ n ∈ Node:
      if n ∈ controller.placements[s].group
        then n.roles[s].phase = Serving ∧ n.data[s] = head(controller.placements[s].group).data[s]
        else n.roles[s].phase = Absent ∧ n.data[s] = empty

fair weak Controller.announce, deliver Configure, deliver HandOver, deliver Report, deliver Copy, deliver Replicate

/// Moves end: the group serves with equal replicas, and no other node keeps one.
property Settles: ◇ □ ∀ s ∈ Shard: isSettled(s)

reachable Executed: ∃ s ∈ Shard, n ∈ Node: isSettled(s) ∧ n.data[s].version > 0
reachable Answered: ∃ s ∈ Shard: revealed[s] > 0
reachable Acknowledged: ∃ s ∈ Shard, n, backup ∈ Node: n.roles[s].epoch = 1 ∧ n.acked[s][backup] > 0
reachable Moved: ∃ s ∈ Shard, n ∈ Node:
  n.roles[s].phase = Frozen ∧ n.data[s].version > 0 ∧ n ∉ controller.placements[s].group
terminal when True

/// A shard moves to any other group of three nodes, at any point of a command.
check default { Nodes = 3, Sequences = 1 } expect holds
check small { Sequences = 1 } expect holds
/// A second command may overtake the first, and either may be retried after the move.
check twoCommands { } expect holds
/// A move is replaced, or the shard moves away and back.
check twoMoves { Epochs = 3, Sequences = 1 } expect holds
check restarts { Sequences = 1, restart.total = 1 } expect holds
/// The primary waits for two backups, of which only one may have a command when the shard moves.
check threeReplicas { Nodes = 3, Replicas = 3, Sequences = 1 } checks NothingLost expect holds
check twoShards { Shards = 2, Epochs = 1, Sequences = 1 } checks NothingLost, Settles expect holds
check deep { Epochs = 3, restart.total = 2 } checks Linearizable, NothingLost, OneOwner expect holds
