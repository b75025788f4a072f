model Slots

process Table as table {
  volatile slots: Map<1..3, Option<Bool>> = { n: None for n in 1..3 }

  action fill(n in 1..3) { slots[n] := Some(True) }
}
