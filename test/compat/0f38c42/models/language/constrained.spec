model Constrained
state x: 0..100 = 0
constraint x < 5
action step { x += 1 }
