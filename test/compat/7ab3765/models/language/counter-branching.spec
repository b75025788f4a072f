model Counter
state x: 0..9 = 0
action up bound x < 3 { x += 1 }
invariant CanFinish: canReach(x = 9)
