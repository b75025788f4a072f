model Parameters
param N: 1..9 = 3
param Fast = True
param start = { low: 0, high: N }        // a record: not for sizes, but for everything else
assume N > 1
state x: 0..N = start.low
action step when x < start.high ∧ Fast { x += 1 }
terminal when x = N
check default { } expect holds, states 4
check more { N = 5 } expect holds, states 6
