// `at most`, `pending`, `overflow error` and `expect bounded`.
model Limited
param Most = 3
object Cell {
  state v: 0..1 = 0
  op read(): 0..1 { var result = v; for i in 0..0 { result += i }; return result }
  op write(x: 0..1) { v := x }
}
history ops: Cell by Client at most Most
process Client as c[1..2] {
  shared copy: 0..1 = 0
  action write(x in 0..1) when ¬pending(ops, self) { invoke ops.write(x); copy := x }
  action finish when pending(ops, self) = True { respond ops }
}
invariant Open: ∀ c ∈ Client: pending(ops, c) ∨ idle(ops, c)
check default { } expect bounded
check one { Most = 1 } expect holds, bounded

model Sometimes
object Cell {
  state v: 0..1 = 0
  op write(x: 0..1) { v := x }
}
history ops: Cell by Client at most 2
process Client as c[1..2] {
  durable last: 0..1 = 0
  action write(x in 0..1) when idle(ops, self) { if x ≠ last { invoke ops.write(x) }; last := x }
  action finish when pending(ops, self) { respond ops }
}

model Overflows
message Ping from Node to Node
network fifo capacity 1 each overflow error
process Node as n[1..2] { action ping { broadcast Ping } on Ping { } }
