model Ordered
process Node as n[0..2] ordered { durable x: 0..2 = 0 action set when x = 0 { x := index(self) } }
invariant Own: ∀ p ∈ Node: p.x ∈ {0, index(p)}
invariant Zero: n0.x = 0 ∧ Node[2] = n2 ∧ n0 < n1
