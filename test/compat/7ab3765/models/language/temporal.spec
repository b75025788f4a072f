model Temporal
process Node as n[1..2] { durable x: 0..2 = 0 action up when x < 2 { x += 1 } }
property Ends: ◇ ∀ p ∈ Node: p.x = 2
property Follows: ∀ p ∈ Node: p.x = 1 ⇝ p.x = 2
property Order: (∀ p ∈ Node: p.x = 0) until (∃ p ∈ Node: p.x = 1)
property Taken: □ ◇ taken(Node.up) → ◇ enabled(Node.up)
possible Fast: ◇ ∃ p ∈ Node: p.x = 2
fair weak Node                                  // each of its members, all its actions
fair strong (Node.up) as Progress
terminal when ∀ p ∈ Node: p.x = 2
