// Model errors inside other expressions, in initial states and in a refinement mapping.
model Small
param N = 2
process Node as n[1..N] {
  durable low: 0..1 in 0..1
  action flip { low := 1 - low }
}

model Errors
param N = 2
param Max = 2
state x: 0..Max in 0..N
state log: Seq<0..Max, 2> = [1]
state place: Option<0..Max> = None
state table: Map<0..Max, Bool> = { i: False for i in 0..Max }
define item(i: Int) = log[i]

process Node as n[1..N] {
  durable own: 0..Max = 0
  action copy { own := x }
}
action set(i in 0..Max) { x := i; place := if i = 1 then None else Some(i) }
action push { append x to log }
action branch { x := if x > 0 then log[x] else place.value }
action cases { x := match place { Some(i): item(i), None: let y = 1 div x in y } }
action partial { table := { i: True for i in 0..Max where i ≠ x + 1 } }
action ambiguous { table := { min(i, x): i = 0 for i in 0..Max } }

invariant Either: x = 0 ∨ item(x) = 1
step invariant Past: old(log[x]) ≤ x
refines Small with { Node.low = own }
