/// Replicas take the newest version that they hear of.
model Versions
param Replicas = 2
message Update { version: 0..50 } from Origin to Replica
network unordered capacity 2 overflow drop
process Origin as origin {
  durable version: 0..50 = 0
  action write when version < 50 { version += 1; broadcast Update { version } }
}
process Replica as r[1..Replicas] {
  durable version: 0..50 = 0
  on Update { version := max(version, msg.version) }
}
invariant NotAhead: ∀ r ∈ Replica: r.version ≤ origin.version
terminal when True
