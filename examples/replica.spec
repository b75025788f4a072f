/// A primary copies each write to two backups. Each keeps the newest version.
model Replica

param Writes = 2
type Version = 0..Writes

message Copy { version: Version } from Primary to Backup
message Stored { version: Version } from Backup to Primary
network unordered capacity 3 overflow drop

process Primary as primary {
  durable written: Version = 0
  durable confirmed: Version = 0  // acknowledged to the client

  action write when written < Writes {
    written += 1
    broadcast Copy { version: written }
  }
  on Stored { confirmed := max(confirmed, msg.version) }
}

process Backup as b[1..2] {
  durable value: Version = 0
  volatile newest: Version = 0  // lost in a crash

  on Copy {
    if msg.version > newest {
      newest := msg.version
      value := msg.version
      reply Stored { version: msg.version }
    }
  }
}

fault crash { of: Backup, total: 1 }
fair weak restart

invariant Kept: ∃ b ∈ Backup: b.value ≥ primary.confirmed
reachable AllConfirmed: primary.confirmed = Writes
terminal when primary.written = Writes
