/// A primary copies each new version to a backup, and repeats the copy until it is acknowledged.
model Mirror

param Versions = 2

message Copy { version: 1..Versions } from Primary to Backup
message Ack { version: 1..Versions } from Backup to Primary
network unordered capacity 2

process Primary as primary {
  durable version: 0..Versions = 0
  volatile acked: 0..Versions = 0

  action write when version < Versions { version += 1; send Copy { version: version } to backup }
  action resend when acked < version { send Copy { version: version } to backup }
  on Ack { if msg.version > acked { acked := msg.version } }
}

process Backup as backup {
  durable version: 0..Versions = 0

  on Copy {
    if msg.version > version { version := msg.version }
    reply Ack { version: msg.version }
  }
}

fault loss { total: 1 }
fault crash { total: 1 }
terminal when True

invariant Copied: primary.acked ≤ backup.version
