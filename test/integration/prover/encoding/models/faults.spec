// Set and unordered networks, forged messages, crashes, partitions, tasks and timers.
model Faults
param N = 3
param Max = 1
param F = 1
message Vote { value: 0..Max } from Node to Node
message Ping { value: 0..Max } from Node to Node
network set carries Vote
network unordered capacity 3 overflow drop

process Node as n[1..N] {
  durable value: 0..Max in 0..Max
  volatile heard: Set<Node> = {}
  volatile timer alarm: 0..Max + 1
  action vote { broadcast Vote { value }; start alarm }
  action ping { broadcast Ping { value } to heard }
  urgent action ring when expired(alarm) { pick p in heard; remove p from heard; stop alarm }
  action adopt(v in 0..Max) when count(p in Node where sent(Vote { value: v } from p)) > F { value := v }
  on Vote from p when msg.value = value { insert p into heard }
  on Ping { value := msg.value }
  on restart { value := 0 }
}
fault byzantine { atOnce: F }
fault crash { atOnce: F, total: 2 }
fault partition { total: 1 }
fault pause { total: 1 }
fault loss { of: Ping, total: F }
fault duplication { of: Ping }

invariant Sent: ∀ p ∈ Node: sent(Vote { value: p.value + 1 } from p) ∨ ¬inFlight(Vote from p)
invariant Copies: copies(Vote { value: 0 }) ≥ copies(Ping) + 1
invariant Single: ∀ p ∈ Node: copies(Ping to p) < 2 ∧ (inFlight(Vote { value: 0 } to p) → up(p))
invariant Rings: ∀ p ∈ Node: ¬enabled(p.ring) ∧ (p.heard = {} ∨ enabled(p.adopt))
