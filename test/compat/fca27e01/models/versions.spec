/// Counts messages in flight, tests their order, and compares tuples.
model Versions

message Invalidate { version: 1..2 } from Store to Cache
network fifo capacity 3 each

process Store as db {
  durable version: 0..2 = 0
  action write when version < 2 { version += 1; broadcast Invalidate { version } to Cache }
}
process Cache as c[1..2] {
  volatile seen: 0..2 = 0
  on Invalidate { seen := msg.version }
}
fault crash { of: Cache, total: 0 }
fault duplication { total: 0 }

invariant Once: ∀ p ∈ Cache, v ∈ 1..2: copies(Invalidate { version: v } to p) ≤ 1
invariant InOrder: ¬inFlight(Invalidate { version: 2 } from db before Invalidate { version: 1 })
reachable Queued: inFlight(Invalidate { version: 1 } before Invalidate { version: 2 })
step lemma Rises: ∀ p ∈ Cache: (db.version, p.seen) ≥ old((db.version, p.seen))
terminal when True

check default { } expect holds
check duplicates { duplication.total = 1 } expect violates Once
check crashes { crash.total = any, crash.atOnce = any } checks Once, InOrder expect holds
check forgets { crash.total = any } expect violates Rises
