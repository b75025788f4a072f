// Names that hide another meaning.
model Hiding
type Role = Follower | Leader
type Mode = Quiet | Loud
param Quiet = 1
state Leader: 0..2 = 0
define indexOf(i: 0..2) = (i + Quiet) mod 3
define bitAnd = 2
procedure bump() { Leader := 0 }
process Node as n[1..2] {
  durable role: Role = Follower
  durable Loud: 0..2 = 0
  procedure bump() { Loud := indexOf(Loud) }
  action turn when role is Follower { bump() }
}
action count_(Mode in 0..1) { let None = Mode + Leader; Leader := min(None, bitAnd) }
invariant Low: ∀ p ∈ Node: p.Loud + Leader ≤ 4

model Steps
process Work as w[1..2] {
  volatile timer lease: 0..1
  durable x: 0..2 = 0
  action tick when x = 0 { x := 1; start lease }
  action Work when x = 1 { x := 2 }
}
state y: 0..1 = 0
state z: 0..1 = 0
action model when y = 0 { y := 1 }
action other when z = 0 { z := 1 }
fair weak Work
fair weak model
terminal when True
invariant deadlock: y ≤ 1
property Worked: ◇ (y = 1 ∧ ∀ p ∈ Work: p.x = 2)
property Other: ◇ z = 1
check default { } checks Worked expect holds
check other { } checks Other expect violates Other

model Peeking
process Node as n[1..2] {
  define isInside = self at inside
  task work {
    step enter when ∀ p ∈ Node: ¬p.isInside { }
    step inside { goto enter }
  }
}
invariant Alone: count(p in Node where p at inside) ≤ 1
