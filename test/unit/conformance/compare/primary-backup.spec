/// A primary writes to a backup, which takes over when it can't reach the primary. What a deposed primary sends comes too late.
model PrimaryBackup

param Writes = 2

message Copy { value: 0..Writes } from Primary to Backup
message Copied from Backup to Primary
message Deposed from Backup to Primary
network unordered capacity 2

process Primary as primary {
  durable value: 0..Writes = 0
  volatile waiting: Bool = False
  durable deposed: Bool = False

  action write when ¬waiting ∧ ¬deposed ∧ value < Writes {
    value += 1
    waiting := True
    send Copy { value } to backup
  }
  on Copied { waiting := False }
  on Deposed { deposed := True }
}

process Backup as backup {
  durable value: 0..Writes = 0
  durable leads: Bool = False

  on Copy {
    if leads { reply Deposed } else { value := msg.value; reply Copied }
  }
  action takeOver when ¬leads ∧ partitioned(self, primary) { leads := True }
}

fault partition { total: 1 }
fault pause { total: 0 }

/// Once it leads, nobody else writes.
step invariant Fenced: old(backup.leads) → backup.value = old(backup.value)
reachable Both: backup.leads ∧ ¬primary.deposed
terminal when True
