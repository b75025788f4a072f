model Violated
state x: 0..2 = 0
action up when x < 2 { x += 1 }
invariant Small: x < 2

model Overflows
state x: 0..2 = 0
action up { x += 1 }
invariant Natural: x ≥ 0
