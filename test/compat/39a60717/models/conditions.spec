/// A condition as an argument, an imported parameter, and fairness that depends on a case.
theory Limits
param Most = 3
assume Most > 0
type Level = 0..Most

model Conditions
type Mode = Fast | Slow
param mode: Mode = Fast
param Resets = False
state level: Level = 0
define stable(p: Bool) = old(p) → p
action raise when level < Most { level += 1 }
action reset when Resets { level := 0 }
fair weak raise when mode = Fast
step invariant StaysUp: stable(level > 0)
property Rises: eventually level = Most
terminal when level = Most
check default { } expect holds
check higher { Most = 5 } expect holds
check resets { Resets = True } expect violates StaysUp
check slow { mode = Slow } expect violates Rises
