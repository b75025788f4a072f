/// A tombstone may be purged once a repair has covered it. A hint that is replayed later
/// brings the deleted row back.
model Hints

param Replicas = 2
param MaxTime = 3
param FlushMustSucceed = True  // the fix: a repair counts only if every node has flushed its hints

type Stamp = 0..MaxTime
type Cell = Empty | Live(time: Stamp) | Tombstone(time: Stamp)

message Write { cell: Cell } from Coordinator to Replica
message Written { cell: Cell } from Replica to Coordinator
message Flush from Repair to Coordinator
message Flushed { ok: Bool } from Coordinator to Repair
network unordered capacity 1 each overflow block

state clock: Stamp = 0
ghost latest: Cell = Empty

define stamp(c: Cell) = if c = Empty then 0 else c.time
define newer(a: Cell, b: Cell) = if stamp(a) >= stamp(b) then a else b

process Coordinator as coordinator {
  durable hints: Set<(Replica, Cell)> = {}
  action write(deletes in Bool) bound clock < MaxTime {
    clock += 1
    let cell = if deletes then Tombstone(clock) else Live(clock)
    latest := cell
    pick reached in subsets(Replica) where reached != {}
    for r in Replica {
      if r in reached { r.cell := newer(r.cell, cell) } else { insert (r, cell) into hints }
    }
  }
  volatile sending: Bool = False
  action replay((r, cell) in hints) when not sending {
    sending := True
    send Write { cell } to r
  }
  on Written from r { remove (r, msg.cell) from hints; sending := False }
  on Flush { reply Flushed { ok: hints = {} } }
}

process Replica as r[1..Replicas] {
  shared cell: Cell = Empty
  shared repairedAt: Stamp = 0
  on Write {
    cell := newer(cell, msg.cell)
    reply Written { cell: msg.cell }
  }
  action compact when cell is Tombstone and cell.time <= repairedAt { cell := Empty }
}

process Repair as repair {
  volatile phase: Idle | Flushing | Syncing = Idle
  volatile began: Stamp = 0
  action begin when phase = Idle {
    began := clock
    phase := Flushing
    send Flush to coordinator
  }
  on Flushed { phase := if msg.ok or not FlushMustSucceed then Syncing else Idle }
  action sync when phase = Syncing {
    let best = choose c in { r.cell for r in Replica } where forall q in Replica: stamp(c) >= stamp(q.cell)
    for r in Replica { r.cell := best; r.repairedAt := began }
    phase := Idle
  }
}

invariant NoZombie:
  latest is Tombstone and (exists r in Replica: r.cell is Live) => exists r in Replica: r.cell = latest
reachable Purged: latest is Tombstone and forall r in Replica: r.cell = Empty

check default { } expect holds
check bug { FlushMustSucceed = False } expect violates NoZombie
