model Overlap
param R = 2
param W = 2
type Replica = symmetric r[1..3]
state written: Set<Replica> in { s for s in subsets(Replica) where len(s) = W }
state read: Set<Replica> in { s for s in subsets(Replica) where len(s) = R }
invariant Fresh: read ∩ written ≠ {}
terminal when True
check enough for R, W in 1..3 where R + W > 3 { } expect holds
check few for R in 1..2, W in 1..3 - R { } expect violates Fresh
