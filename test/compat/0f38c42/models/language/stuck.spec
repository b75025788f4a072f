model Stuck
state x: 0..2 = 0
action step when x < 2 { x += 1 }
