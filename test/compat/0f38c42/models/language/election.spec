theory Election
  cites "a paper", "Definition 1"
type Process
state leaders: Set<Process>
axiom One: ∀ p, q ∈ Process: p ∈ leaders ∧ q ∈ leaders → p = q
step axiom Forever: old(leaders) ⊆ leaders
liveness axiom Some_: ◇ leaders ≠ {}
