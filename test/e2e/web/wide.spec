/// A million states in levels that are wide enough for threads, and a property whose cases are shared out too.
model Wide

process P as p[1..6] ordered {
  durable x: 0..9 = 0
  action up when x < 9 { x += 1 }
}
fair weak P.up
property AllArrive: ∀ q ∈ P: ◇(q.x = 9)
terminal when True
