model TooFar
state x: 0..2 = 0
action step { x += 1 }
