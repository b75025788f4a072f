use "../recovery-failover.spec"

/// A single failover, with its assumptions as guards of the steps that could break them. No constraint then cuts a step.
model GuardedFailover from Failover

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

check default { Parts = 4, Interval = 32, Epochs = 3 } checks RecoveryPhases, CopiesLastPart, Recovers expect holds
