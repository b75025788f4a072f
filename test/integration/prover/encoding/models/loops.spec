// Independent, unrolled and approximated loops, with and without invariants, and procedures.
model Loops
param N = 2
param Max = 2
message Note { value: 0..Max } from Node to Node
network unordered capacity 12 overflow bound

state total: 0..Max = 0
state marks: Map<0..Max, Bool> = { i: False for i in 0..Max }

process Node as n[1..N] {
  shared flag: Bool = False
  durable clock: Map<Node, 0..Max> = { p: 0 for p in Node }
  durable log: Seq<0..Max, Max> = [1]

  procedure raise(by: Int) {
    if total + by > Max { total := 0; return }
    total += by
  }
  action advance { for p in Node where p ≠ self { clock[p] := (clock[p] + 1) mod (Max + 1) } }
  action flip { for p in Node { require clock[p] < Max; p.flag := ¬p.flag } }
  action tell { for p in Node { if p.flag { send Note { value: clock[p] } to p } } }
  action list { for i in 0..total { marks[i] := ¬marks[i]; send Note { value: i } to self } }
  action bump { for i in 1..len(log) { log[i] += 1 } }
  action twice { for i in 1..2 { raise(i); if flag ∧ total = 1 { return } }; flag := ¬flag }
  action choices { for b in Bool { pick i in 0..1 { raise(i) } } }
  action add {
    var sofar = 0
    for item in log { if item > sofar { sofar := item } }
    total := sofar
  }
  action repeat { for i in 1..total { send Note { value: 0 } to self } }
  action fill { log := []; for i in 1..total { append i to log } }
  action climb { for i in 1..Max - total { total += 1 } }
  action pair { for i in 1..2 { total := min(total + 1, Max) } }
  on Note { raise(msg.value) }

  loop invariant Fills in fill for i: log = [j for j in 1..i - 1] ∧ total = old(total)
  loop invariant Wrong in climb for i: total = i - 1
  loop invariant Capped in pair for i: total = old(total) + i - 1
}

invariant Quiet: copies(Note) ≤ total
invariant Marked: marks[total] ∨ (∃ p ∈ Node: p.flag ∧ p.log ≠ [])
