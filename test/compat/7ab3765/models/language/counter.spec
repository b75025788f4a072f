model Counter
param Most = 2
message Told { value: 0..Most } from Node to Node
network unordered capacity 2 overflow drop

process Node as n[1..2] {
  durable value: 0..Most = 0
  volatile heard: 0..Most = 0
  action count when value < Most { value += 1; broadcast Told { value } }
  on Told { heard := max(heard, msg.value) }
}
fault crash { total: 1 }
fair weak restart

invariant NotAhead: ∀ p, q ∈ Node: p ≠ q → p.heard ≤ q.value
reachable BothKnow: ∀ p ∈ Node: p.heard = Most
terminal when True
check default { } expect holds
