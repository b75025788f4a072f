model Rounds
message Hello { from_: 1..2 } from Node to Node
network synchronous rounds 1
process Node as n[1..2] ordered {
  durable heard: 0..2 = 0
  on round 0 { broadcast Hello { from_: index(self) } }
  on round 1 { heard := count(p in Node where inbox(Hello)[p] ≠ None) }
}
reachable Everyone: ∀ p ∈ Node: p.heard = 1
terminal when round = 1
