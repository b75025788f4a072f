/// Counts to three.
model Counter
  cites "a paper", "§2"                  // where this comes from: a title, then places in it

state count: 0..3 = 0
action increment when count < 3 { count += 1 }
invariant Small: count <= 3
terminal when count = 3                  // stopping here is no deadlock
