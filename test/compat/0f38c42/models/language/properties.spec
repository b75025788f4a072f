model Properties
process Node as n[1..2] { durable x: 0..2 = 0 action up when x < 2 { x += 1 } }
invariant Range: ∀ p ∈ Node: p.x ≤ 2                     // in every reachable state
step invariant Grows: ∀ p ∈ Node: p.x ≥ old(p.x)         // for every step
reachable BothAtTwo: ∀ p ∈ Node: p.x = 2                 // some state is like this, or it fails
terminal when ∀ p ∈ Node: p.x = 2                        // nothing needs to happen here
