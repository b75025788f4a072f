/// A written proof with each kind of declaration.
model Tally
param Max = 3
param Nodes = 2
process Node as n[1..Nodes] {
  durable total: 0..Max = 0
  ghost added: 0..Max = 0
  action add(k in 1..Max) when total + k ≤ Max {
    for i in 1..k { total += 1 }
  }
  after add { added += k }
  loop invariant Counts in add for i: total = old(total) + i - 1
}
fault crash { total: 1 }
invariant Bounded: ∀ p ∈ Node: p.total ≤ Max
lemma Recorded: ∀ p ∈ Node: p.added = p.total
step lemma Grows using Recorded: ∀ p ∈ Node: (p.added, p.total) ≥ old((p.added, p.total))
terminal when True

proof default { Nodes = 2, crash.total = any }
  proves Bounded using Recorded
  proves Grows, noModelError
check default { crash.total = any } expect holds
