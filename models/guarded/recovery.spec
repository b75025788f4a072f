use "../recovery.spec"

/// Recovery with no bound on a fair step: the last epoch is left for the admission of the new disk.
model GuardedRecovery from Recovery

replace param Epochs = 3

process Replica {
  replace action suspect(peer in Replica)
      when isMember ∧ proposal = None ∧ (if isPrimary then peer ∈ standbys ∧ hasSpare else peer = config.primary)
      bound epoch + 1 < Epochs {
    propose(if hasSpare then config.members with { [peer]: None } else config.members)
  }
}

/// While the primary has its disk, every other replica obtains the committed state, from any starting point.
property Refills:
  ◇ □ (manager.config.primary ∈ intact ∧ ∀ r ∈ Replica: r.disk ≠ None)
    → ◇ □ ∀ r ∈ Replica: r.committed ≥ manager.config.primary.committed

/// A disk is lost, before or after a failover.
check default { } checks Refills expect holds
