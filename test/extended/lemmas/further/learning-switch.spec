/// Switches flood packets. Each learns its route to a packet's origin from the neighbour that delivers the first one.
model LearningSwitch
  cites "aman-goel/ivybench", "mypyv/ivy/learning_switch.ivy"

param Switches = 3

message Packet { origin: Switch } from Switch to Switch
network set

/// `path[o][s]` holds `s` and the switches that the routes to `o` lead through from there.
ghost path: Map<Switch, Map<Switch, Set<Switch>>> = { o: { s: {s} for s in Switch } for o in Switch }

process Switch as s[1..Switches] {
  durable route: Map<Switch, Option<Switch>> = { o: None for o in Switch }
  action originate { broadcast Packet { origin: self } }
  on Packet from neighbour {
    let origin = msg.origin
    if origin ≠ self ∧ route[origin] = None {
      route[origin] := Some(neighbour)
      path[origin] := {
        s: if self ∈ path[origin][s] then path[origin][s] ∪ path[origin][neighbour] else path[origin][s]
        for s in Switch
      }
    }
    broadcast Packet { origin }
  }
}

define leads(o: Switch, a: Switch, b: Switch) = b ∈ path[o][a]

/// The routes to each origin form a forest.
invariant LoopFree: ∀ o, a, b, c ∈ Switch:
  ∧ leads(o, a, a)
  ∧ leads(o, a, b) ∧ leads(o, b, c) → leads(o, a, c)
  ∧ leads(o, a, b) ∧ leads(o, b, a) → a = b
  ∧ leads(o, a, b) ∧ leads(o, a, c) → leads(o, b, c) ∨ leads(o, c, b)

check default { } checks LoopFree expect holds
