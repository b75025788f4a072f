/// Failover to a backup as written in Systems Theory §3.2 (see docs/sources.md). The backup starts empty, is activated, and only
/// then copies the data, from the node that has just failed. The copy fails, and the backup stays active without the data.
/// Swapping the two calls is not enough: the backup is then never activated.
///
/// Line numbers refer to that article. `sync_to_backup` is not defined there; the model lets it succeed if its source is up.
/// The invariant is checked only after the call has returned, because `&mut self` keeps other code out until then.
model BackupActivationAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "FaultRecovery::active_backup_recovery"

/// False: the code as written. True: the fixed version, which fills the backup while the primary is still running.
param Replicates = False
/// Copies before activating, with no other change.
param CopiesFirst = False

/// Whether the backup has the write, and its status: BackupNode::new, lines 633 and 634.
state copied: Bool = False
state status: Standby | Active = Standby

process Primary as primary {
  durable written: Bool = False
  action write when ¬written {
    written := True  // model only
    // Fix 1 of 2: copy each write before acknowledging it.
    if Replicates { copied := True }
  }
}

process Recovery as recovery {
  task activeBackupRecovery {
    step activate when ¬up(primary) {
      if ¬CopiesFirst { status := Active }  // active_backup_recovery, line 547; activate, line 639
    }
    step sync {
      // active_backup_recovery, line 550: `?` returns the error. Fix 2 of 2: ask the failed node for nothing.
      if ¬Replicates ∧ ¬up(primary) { goto done }
      status := Active  // active_backup_recovery, line 547, if it is moved here
    }
  }
}

fault crash { of: Primary, total: 1, restart: False }
fair weak Recovery

invariant ActiveHasData: recovery at done ∧ status = Active ∧ primary.written → copied
property FailsOver: ¬up(primary) ⇝ status = Active
terminal when True

check default { } expect violates ActiveHasData
check copiesFirst { CopiesFirst = True } expect violates FailsOver
check twin { Replicates = True } expect holds
