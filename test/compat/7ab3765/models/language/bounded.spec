model Bounded
state x: 0..100 = 0
action step bound x < 3 { x += 1 }
