// Lists that are not in columns, and connectives side by side.
model Layout
state a: Bool in Bool
state b: Bool in Bool
state c: Bool in Bool
state hits: Set<1..7> = {}
action mark(i in 1..7) when hits = {} ∧ holds_(i) { insert i into hits }
define one = ∧ a
   ∧ b // not below the first
define two =
  ∧ a
  ∨ b
    ∧ c
define three =
  ∧ a
  ∧ b
  ⇒ c
define four = a ∨ b
  ∧ c
define five = a ⇒ b ⇔ c
define six = a ⇔ b ⇒ c ⇒ a
define seven = ∀ i ∈ 1..2: a ∨ i = 1
  ∧ c
define holds_(i: 1..7) = [one, two, three, four, five, six, seven][i]
terminal when True

model Connectives
state x: 0..3 = 0
action step when x < 3 { x += 1 }
fair weak step
terminal when x = 3
property Grouped: x = 1 ⇒ x = 2 ⇝ x = 1
property Waits: x = 0 ⇒ x = 0 until x = 1
check default { } checks Waits expect holds
check grouped { } checks Grouped expect violates Grouped
