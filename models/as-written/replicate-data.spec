/// Primary–backup replication as written in Rust in Architecture Theory §4.1 (see docs/sources.md). `replicate_data` holds a
/// `std::sync::Mutex` while it calls a function that locks it again, so the first write deadlocks. Primary–backup is the default
/// strategy. The Go version in §4.2 locks only once, like the fixed version; `choice-of-primary.spec` models it.
///
/// Line numbers refer to that article. A task that needs a held lock blocks at its current step.
model ReplicateDataAsWritten
  cites "分布式架构理论", "DistributedSystem::replicate_data, handle_primary_backup_replication"

/// False: the code as written. True: the fixed version, which passes the guard to the handler.
param LocksOnce = False

/// The holder of the lock on `replication`.
state holder: Option<Caller> = None

process Caller as c[1..2] {
  task replicateData {
    step lock when holder = None { holder := Some(self) }  // replicate_data, line 370
    // handle_primary_backup_replication, line 495, called from line 374. Fix: use the caller's guard.
    step relock when LocksOnce ∨ holder = None { }
    step write { }  // handle_primary_backup_replication, lines 498 to 501
    step return_ { holder := None }  // replicate_data, line 387
  }
}

invariant Exclusive: count(c in Caller where c at write) ≤ 1
terminal when ∀ c ∈ Caller: c at done

check default { } expect deadlocks
check twin { LocksOnce = True } expect holds
