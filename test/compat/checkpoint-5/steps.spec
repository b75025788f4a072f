model Steps
state x: 0..19 = 0
action rise when x < 19 { x += 1 }
refines Pairs with { n = x div 2 }
terminal when x = 19

model Pairs
state n: 0..9 = 0
action rise when n < 9 { n += 1 }
