/// Recovery from a checkpoint as written in Systems Theory §3.2 (see docs/sources.md). `load_latest_checkpoint` builds a path,
/// never opens it, and returns an empty checkpoint; a comment admits that. A second bug remains once the file is read: the new
/// node is registered as a clone before it is restored, so the restored copy is dropped and the registered one stays empty.
///
/// Line numbers refer to that article. The code has no log, so only data that was in a checkpoint is required to survive.
model CheckpointLoadingAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "FaultRecovery::checkpoint_restore_recovery, load_latest_checkpoint"

/// False: the code as written. True: the fixed version, which reads the file and registers the restored node.
param Restores = False
/// Reads the file, with no other change.
param ReadsFile = False

type Key = symmetric k[1..2]
type BackupNode = { isActive: Bool, data: Set<Key> }
/// BackupNode::new, lines 633 and 634.
define newBackupNode: BackupNode = { isActive: False, data: {} }

/// The content of `checkpoints/NODE.ckpt`.
state file: Set<Key> = {}

process Node as node {
  action checkpoint(key in Key) when key ∉ file { insert key into file }  // model only
}

process Recovery as recovery {
  volatile loaded: Set<Key> = {}
  volatile newNode: BackupNode = newBackupNode
  /// The failed node's entry in `backup_nodes`.
  volatile registered: Option<BackupNode> = None

  task checkpointRestoreRecovery {
    step load when ¬up(node) {
      // load_latest_checkpoint, line 592. Fix 1 of 2: read the file.
      loaded := if Restores ∨ ReadsFile then file else {}
    }
    step create { registered := Some(newNode) }  // create_replacement_node, line 599: inserts a clone
    step restore {
      newNode := { isActive: True, data: loaded }  // restore_from_checkpoint, lines 649 and 650
      // checkpoint_restore_recovery, line 570: drops `new_node`. Fix 2 of 2: register it.
      if Restores { registered := Some(newNode) }
    }
  }
}

fault crash { of: Node, total: 1, restart: False }

invariant HasCheckpoint: recovery at done → recovery.newNode.data = file
invariant IsRegistered: recovery at done → recovery.registered = Some(recovery.newNode)
terminal when True

check default { } expect violates HasCheckpoint
check readsFile { ReadsFile = True } expect violates IsRegistered
check twin { Restores = True } expect holds
