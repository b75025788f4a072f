model Actions
param Most = 2
process Node as n[1..2] {
  shared done: 0..Most = 0
  action work(amount in 1..Most) when done + amount ≤ Most { done += amount }
}
action finish(p in Node, q in Node) when p ≠ q ∧ p.done = Most { q.done := Most }
terminal when ∀ p ∈ Node: p.done = Most
