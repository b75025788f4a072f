model Checks
param N = 2
state x: 0..9 = 0
action step when x < 5 { x += N }
invariant Even: x mod 2 = 0
invariant Low: x < 5
terminal when x ≥ 5
check default { } checks Even expect holds, states 4, transitions 4
check odd { N = 3 } checks Even expect violates Even
check low { } checks Low expect violates Low
check stops { N = 5 } checks Even, deadlock expect violates Even
