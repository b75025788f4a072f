model A
param S = {1, 2}
state v: 0..2 = 0
action go(n in S) { v := n }

model M
param S = {1}
state v: 0..2 = 0
action go { v := 2 }
refines A with { v = v }
