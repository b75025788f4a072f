model Workers
state total: 0..9 = 0
process Worker as w[1..3] ordered {
  durable phase: Idle | Holding | Done = Idle
  durable item: 0..3 = 0
  action fetch(n in 0..3) when phase = Idle { item := n; phase := Holding }
  action add when phase = Holding { total += item; phase := Done }
}
terminal when ∀ p ∈ Worker: p.phase = Done
