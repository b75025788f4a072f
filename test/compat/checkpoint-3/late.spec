// The first states are those of a draw, and have no dead data. Then each worker's item dies when it is done.
model Late
param Most = 36
param Tickets = 21000
type Item = 0..9
state ticket: 0..Tickets = 0
state isOpen: Bool = False
state total: 0..36 = 0
action draw(n in 1..Tickets) when ¬isOpen ∧ ticket = 0 { ticket := n }
action open when ticket > 0 { ticket := 0; isOpen := True }
process Worker as w[1..4] ordered {
  durable phase: Idle | Holding | Done = Idle
  durable item: Item = 0
  action fetch(n in Item) when isOpen ∧ phase = Idle { item := n; phase := Holding }
  action add when phase = Holding { total += item; phase := Done }
}
invariant Low: total <= Most
terminal when ∀ p ∈ Worker: p.phase = Done
