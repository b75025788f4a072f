model Stops
process Node as n[1..2] { durable x: 0..2 = 0 action up when x < 2 { x += 1 } }
property Ends: ◇ ∀ p ∈ Node: p.x = 2   // nobody has to go on: there is no `fair`
terminal when True
