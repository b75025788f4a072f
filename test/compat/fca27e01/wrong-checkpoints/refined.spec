model Lock
state owner: Option<1..2> = None
action take(n in 1..2) { owner := Some(n) }
refines Exclusive with { holder = owner }

model Exclusive
define Free = {None}
state holder: Option<1..2> = None
action take(n in 1..2) when holder ∈ Free { holder := Some(n) }
