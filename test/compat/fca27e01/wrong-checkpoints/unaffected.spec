model Lock
state owner: Option<1..2> = None
state voters: Set<1..3> = {1, 2}
state elected: Bool = isQuorum(voters)
action take(n in 1..2) { owner := Some(n) }
refines Exclusive with { holder = owner }

model Exclusive
state holder: Option<1..2> = None
action take(n in 1..2) when holder ≠ Some(n) { holder := Some(n) }
