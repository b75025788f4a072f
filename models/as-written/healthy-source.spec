/// State transfer as written in Systems Theory §3.2 (see docs/sources.md). `backup_nodes` maps each node to its backup, and a
/// backup is healthy once it has replaced its failed node. `find_healthy_node` returns the key of such an entry, so the source of
/// every transfer is a node that has failed.
///
/// Line numbers refer to that article. Each node starts with a standby, and each failure is handled by either strategy.
/// `transfer_state` only prints its arguments, so the model checks the choice of the source and not the data.
model HealthySourceAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "FaultRecovery::state_transfer_recovery, find_healthy_node"

/// False: the code as written. True: the fixed version, which returns the backup's own id.
param NamesBackup = False

type NodeId = Original(node: Node) | BackupOf(node: Node)

process Node as n[1..3] { }

process Recovery as recovery {
  /// The keys of `backup_nodes` whose backups have the status `Active`: is_healthy, line 645.
  volatile healthy: Set<Node> = {}
  volatile handled: Set<Node> = {}
  volatile source: Option<NodeId> = None

  action activeBackupRecovery(failed in Node) when ¬up(failed) ∧ failed ∉ handled {
    insert failed into handled  // model only
    insert failed into healthy  // active_backup_recovery, line 547
  }

  action stateTransferRecovery(failed in Node) when ¬up(failed) ∧ failed ∉ handled {
    insert failed into handled  // model only
    if healthy = {} { return }  // find_healthy_node, line 611
    pick key in healthy  // find_healthy_node, lines 605 and 606: a `HashMap` has no order
    // find_healthy_node, line 607. Fix: return `backup.node_id`.
    source := Some(if NamesBackup then BackupOf(key) else Original(key))
  }
}

fault crash { of: Node, restart: False }

invariant SourceIsUp: match recovery.source {
  Some(Original(node)): up(node),
  Some(BackupOf(node)): node ∈ recovery.healthy,
  None: True
}
reachable Transfers: recovery.source ≠ None
terminal when True

check default { } expect violates SourceIsUp
check twin { NamesBackup = True } expect holds
