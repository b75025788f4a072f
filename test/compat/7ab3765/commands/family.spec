model Sizes
param N = 1
state n: 0..9 = 0
action up when n < N { n += 1 }
invariant Low: n < 3
terminal when True
check each for N in 1..3 { } expect holds
