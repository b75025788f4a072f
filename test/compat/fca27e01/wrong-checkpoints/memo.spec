model Memo
state x: 1..2 = 2
state few: 0..20000 = 0
define misses(n: 0..2) = ∀ i ∈ 0..few: {x + i} ∩ {n} = {}
action fall { x := 1 }
invariant Apart: misses(0) ∧ misses(1)
