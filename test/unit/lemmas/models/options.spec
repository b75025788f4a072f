/// Options, options of records, maps, variants and sets of tuples.
model Options
param Nodes = 2
param Max = 2
param Values = 2
type Number = 0..Max
type Value = symmetric v[1..Values]
type Proposal = { number: Number, value: Value }
state chosen: Set<(Number, Value)> = {}
state owner: Map<Value, Option<Node>> = { v: None for v in Value }
state next: 1..Max+1 = 1
process Node as n[1..Nodes] ordered {
  durable token: Option<Value> = None
  durable limit: Option<Number> = None
  durable best: Option<Proposal> = None
  durable count: Number = 0
  durable phase: Idle | Busy(value: Value) | Done = Idle
  action take(value in Value) { token := Some(value); owner[value] := Some(self); phase := Busy(value) }
  action drop when token ≠ None { owner[token.value] := None; token := None; limit := None; phase := Done }
  action propose(number in Number, value in Value) { best := Some({number, value}); count := number }
  action forget { best := None; limit := Some(count); chosen := {} }
  action decide(peer in Node) when best ≠ None ∧ peer ≤ self {
    insert (best.value.number, best.value.value) into chosen
  }
  action advance when next ≤ Max ∧ count + 1 < next + Max { next += 1 }
}
