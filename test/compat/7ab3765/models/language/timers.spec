model Timers
process Node as n[1..2] {
  volatile timer lease: 0..2
  volatile held: Bool = False
  action take when ¬held { held := True; start lease at 2 }
  urgent action giveUp when expired(lease) { held := False; stop lease }
}
invariant Held: ∀ p ∈ Node: p.held → running(p.lease) ∨ expired(p.lease)
