model Cached
object Cell {
  state value: 0..1 = 0
  op read(): 0..1 { return value }
  op write(new: 0..1) { value := new }
}
history ops: Cell by Client
state stored: 0..1 = 0
process Client as c[1..2] {
  volatile cache: 0..1 = 0
  action write(new in 0..1) when idle(ops, self) { invoke ops.write(new); cache := new }
  action flush when ¬idle(ops, self) { stored := cache; respond ops }
  action fetch when idle(ops, self) { cache := stored }
  action read when idle(ops, self) { invoke ops.read(); respond ops with cache }
}
invariant OneCell: linearizable(ops)
