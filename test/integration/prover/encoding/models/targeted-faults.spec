/// Faults that `who` restricts, a Byzantine `total`, and a `return` in one of several restart handlers.
model TargetedFaults
param N = 2

process Node as n[1..N] ordered {
  volatile timer lease: 0..1
  durable restarted: Bool = False
  action take { start lease }
  on restart { if ¬restarted { return } }
  on restart { restarted := True }
}

fault crash { who: {n1}, total: 1 }
fault drift { who: {n1} }
fault byzantine { total: 2 }

invariant OthersAreUp: ∀ p ∈ Node: p = n1 ∨ up(p)
