model Register
object Cell {
  state v: 0..1 = 0
  op read(): 0..1 { return v }
  op write(x: 0..1) { v := x }
}
history ops: Cell by Client at most 3
process Client as c[1..2] {
  shared copy: 0..1 = 0
  action write(x in 0..1) when idle(ops, self) { invoke ops.write(x); copy := x }
  action finish when pending(ops, self) { respond ops }
}
property Linear: □ linearizable(ops)
