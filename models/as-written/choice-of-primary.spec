/// Primary–backup replication as written in Go in Architecture Theory §4.2 (see docs/sources.md). Each write takes the first
/// synchronized replica of a map as its primary. Go iterates over a map in random order, so the primary changes from one write to
/// the next without any failure. If no replica is synchronized, the write goes nowhere and still succeeds.
///
/// Line numbers refer to that article. The write and the replication are only comments there. If replication finishes under the
/// caller's lock, the changing primary does no harm; if it runs in the background, replicas apply writes in different orders.
model ChoiceOfPrimaryAsWritten
  cites "分布式架构理论", "DistributedSystem.ReplicateData, handlePrimaryBackupReplication"

/// False: the code as written. True: the fixed version, which keeps one primary and fails if there is none.
param KeepsPrimary = False
param InBackground = False
/// The number of replicas with the status `synchronized`.
param Synchronized = 2

type Write = 1..2

message Replicate { write: Write } from Replica to Replica
network fifo capacity 2 each

state calls: 0..2 = 0
ghost succeeded: Set<Write> = {}
ghost primaries: Set<Replica> = {}

define synchronized = { r for r in Replica where index(r) ≤ Synchronized }

process Replica as r[1..2] ordered {
  shared applied: Seq<Write, 2> = []

  /// One call, which holds the lock throughout (ReplicateData, line 902), and whose loop stops at this replica.
  /// handlePrimaryBackupReplication, lines 1032 and 1033. Fix 1 of 2: always take the same replica.
  action write when calls < 2 ∧ self ∈ synchronized ∧ (KeepsPrimary → self = r1) {
    calls += 1  // model only
    insert self into primaries
    append calls to applied  // line 1034
    for backup in Replica where backup ≠ self {
      if InBackground { send Replicate { write: calls } to backup } else { append calls to backup.applied }  // line 1035
    }
    insert calls into succeeded  // line 1040
  }

  on Replicate { append msg.write to applied }
}

action writeWithoutPrimary when calls < 2 ∧ synchronized = {} {
  calls += 1  // model only
  // handlePrimaryBackupReplication, line 1040: returns nil. Fix 2 of 2: return an error.
  if ¬KeepsPrimary { insert calls into succeeded }
}

invariant OnePrimary: len(primaries) ≤ 1
invariant SameOrder: ¬inFlight(Replicate) → r1.applied = r2.applied
invariant Stored: ∀ write ∈ succeeded: ∃ r ∈ Replica: write ∈ r.applied
terminal when calls = 2

check default { } expect violates OnePrimary
check underLock { } checks SameOrder, Stored expect holds
check background { InBackground = True } expect violates SameOrder
check noPrimary { Synchronized = 0 } expect violates Stored
check twin { KeepsPrimary = True, InBackground = True } expect holds
check twinNoPrimary { KeepsPrimary = True, Synchronized = 0 } checks Stored expect holds
