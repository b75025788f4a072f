use "recovery.spec"
use "recovery-phases.spec"

/// The steps of `recovery.spec`, under the assumptions of `recovery-timed.spec`: one of two members is replaced by an empty
/// replica, and nothing else fails. Each assumption is a guard of the step that could break it.
model Failover from Recovery
  cites "06-软件架构理论体系-分布式系统理论", "§3.2"

assume Replicas = 2 ∧ Copies = 2 ∧ Wipes = 1

define emptied = if count(id in Disk where sent(Register { disk: id } from r1)) > 1 then r1 else r2
define survivor = if emptied = r1 then r2 else r1
define isAdmitted = survivor.config.members[emptied] = emptied.disk
define isFollowing = emptied.epoch = survivor.epoch ∧ emptied.verified

/// Whether `lost` may lose the disk `id`: `other` is a member, has truncated its log, and has all its acknowledgements.
define canSurvive(other: Replica, lost: Replica, id: Disk) =
  ∧ other.epoch > 0 ∧ other.truncated = other.checkpointed
  ∧ ∀ p ∈ Position: sent(Ack { epoch: other.epoch, disk: id, position: p }) → p ≤ other.acked[lost]

process Replica {
  // Only `canSurvive` reads these from another replica. No replica restarts, so it does not matter which are durable.
  replace shared config: Configuration = unconfigured
  replace shared checkpointed: Position = 0
  replace shared truncated: Position = 0
  replace shared acked: Map<Replica, Position> = { r: 0 for r in Replica }

  replace action format(id in Disk)
      when isUnused(id)
        ∧ (disk = None ∨ wipes < Wipes ∧ ∀ other ∈ Replica ∖ {self}: canSurvive(other, self, disk.value)) {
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

  replace action checkpoint when checkpointed < committed ∧ (wipes = 0 ∨ self = emptied) { save() }

  /// Neither member can be spared, so only a standby suspects its peer.
  replace action suspect(peer in Replica)
      when wipes > 0 ∧ peer = emptied ∧ peer = config.primary ∧ isMember ∧ ¬isPrimary ∧ proposal = None {
    propose(config.members)
  }
}

type Phase = Serving | Promoting | Copying(parts: 1..Parts) | Fetching | Replaying | Admitting | Verifying | Recovered

/// A replica replays records in the step that receives them or their commit, so `Replaying` does not occur.
define phase: Phase =
  if wipes = 0
    then Serving
    else if ¬survivor.isPrimary
           then (if survivor.proposal = None then Serving else Promoting)
           else if isAdmitted
                  then (if isFollowing then Recovered else Verifying)
                  else if isFollowing ∧ emptied.end ≥ survivor.committed ∨ survivor.proposal ≠ None
                         then Admitting
                         else if emptied.trusted < survivor.truncated
                                then Copying(Parts - len(emptied.staged))
                                else Fetching

refines RecoveryPhases with { phase = phase, backlog = survivor.committed - survivor.checkpointed }

reachable CopiesLastPart: phase = Copying(1) ∧ survivor = r2
reachable Recovers: phase = Recovered ∧ emptied.checkpointed > 0

/// `Parts` and `Interval` are those of `check cluster recovery`. Checkpoints are written on request.
check default { Parts = 4, Interval = 32, Epochs = 3 } checks RecoveryPhases, CopiesLastPart, Recovers expect holds
