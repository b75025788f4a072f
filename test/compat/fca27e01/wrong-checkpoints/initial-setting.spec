theory Rules
param N = 1
param Banned: Set<1..3> = {}

model M
param N = 3
state x: Set<1..3> = Banned
state waited: Bool = False
action rest { waited := True }
invariant Allowed: waited → 3 ∉ x
check default { Banned = { i for i in 1..N } } expect holds
