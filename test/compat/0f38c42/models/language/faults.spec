model Faults
message Ping from Node to Node
network unordered capacity 2 overflow drop
process Node as n[1..2] {
  durable count: 0..2 = 0
  volatile busy: Bool = False
  action ping when ¬busy { busy := True; broadcast Ping }
  on Ping when count < 2 { count += 1 }
  on Ping when count = 2 { }
  on restart { count := 0 }              // runs when a crashed process comes back
}
fault crash { atOnce: 1, total: 1 }      // restart: False if nobody comes back
fault loss { of: Ping, total: 1 }
fair weak restart                        // otherwise a process that stays down could be a deadlock
invariant Up: ∀ p ∈ Node: ¬up(p) → ¬p.busy
terminal when ∀ p ∈ Node: p.busy
check default { } expect holds
check calm { crash.total = 0, loss.total = 0 } expect holds
