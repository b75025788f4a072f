// A refinement that some initial states and some steps violate.
model Abstract
param Limit = 2
state count: 0..Limit in 0..1
state marks: Set<0..Limit> = {}
action add when count < Limit { count += 1 }
action mark(i in 0..Limit) { pick j in 0..i where j ≤ count; marks := marks ∪ {i, j} }
// These two have no step while `count` is 0, although only one of their choices fails.
action jump { pick j in 0..Limit where Limit div (j + count) ≥ 0; count := j }
action leap(i in 0..1, j in 0..Limit div (i + count)) { count := j }
action clear { require count ∈ marks; marks := {}; count := 0 }

model Concrete
param Max = 2
state ticks: 0..2 * Max + 1 in {0, 2, 4}
state seen: Map<0..Max, Bool> = { i: False for i in 0..Max }
action step { ticks := (ticks + 1) mod (2 * Max + 2) }
action see(i in 0..Max) { seen[i] := True }
action skip { ticks := 2 * Max }
action restart { ticks := 0; seen := { i: False for i in 0..Max } }
refines Abstract with { Limit = Max, count = ticks div 2, marks = { i for i in 0..Max where seen[i] } }
