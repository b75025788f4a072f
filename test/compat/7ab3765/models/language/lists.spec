model Lists
state x: 0..3 in {1, 2}
terminal when True
invariant Inside:
  ∧ ∀ y ∈ {0}: x > y                     // ends with its item
  ∧ ∨ x = 1
    ∨ x = 2
  ∧ x = 2 → x ≠ 1
