// `liveness axiom` and `assuming`.
theory Progress
state level: 0..3
state done: Bool
define finally = ◇ done
/// It ends.
liveness axiom Ends cites "a paper": finally

liveness axiom StartsLow: level = 0
axiom Low: level < 2
step axiom Climbs: level ≠ old(level) → level = old(level) + 1

model Assumed
param Limit = 2
state x: 0..3 = 0
state eager: Bool in Bool
action step when x < 3 ∧ eager { x += 1 }
fair weak step
terminal when True
satisfies Progress for (i in 0..1) with { level = x, done = x ≥ 2 + i } assuming eager
  assuming x < Limit
check default { } expect holds
check high { Limit = 3 } expect violates Low

model Excepted
state x: 0..3 = 0
action step when x < 3 { x += 1 }
fair weak step
terminal when x = 3
satisfies Progress with { level = x, done = x = 3 } except Low because "it climbs" assuming True
