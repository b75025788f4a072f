// A refinement of a model with processes and members.
model Registers
param N = 2
param Values = 2
type Value = symmetric v[1..Values]
state chosen: Option<Value> = None
process Node as n[1..N] {
  durable held: Option<Value> = None
  action propose(v in Value) when chosen = None { chosen := Some(v); held := chosen }
  action learn when chosen ≠ None { held := chosen }
}

model Logs
param N = 2
param Values = 2
type Value = symmetric v[1..Values]
state decided: Seq<Value, 1> = []
process Node as n[1..N] {
  durable log: Seq<Value, 1> = []
  action propose(v in Value) when log = [] { log := [v]; decided := log }
  action learn { log := decided }
  action forget { log := [] }
}
define first(log: Seq<Value, 1>): Option<Value> = if log = [] then None else Some(log[1])
refines Registers with { chosen = first(decided), Node.held = first(log) }
