model Checks
param N = 2
state x: 0..9 = 0
action step when x < 5 { x += N }
invariant Even: x mod 2 = 0
invariant Low: x < 5
terminal when x ≥ 5
check default { } checks Even expect holds, states 4, transitions 4
check odd { N = 3 } expect violates Even
check either { } expect violates Even or Low
check ends { N = 4 } checks Even, deadlock expect holds
