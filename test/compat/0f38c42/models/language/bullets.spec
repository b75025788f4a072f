model Bullets
state x: 0..2 in {1, 2}
terminal when True
invariant Inside:
  ∧ x > 0
  ∨ x = 2
    ∧ x ≠ 0
