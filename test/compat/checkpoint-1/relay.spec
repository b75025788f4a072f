/// The model of the stored checkpoints. Its text is part of their identity, so it must never change.
model Relay

param Most = 2
param Limit = 100
message Told { value: 0..Most } from Node to Node
network unordered capacity 2 overflow drop

process Node as n[1..2] {
  durable value: 0..Most = 0
  volatile heard: 0..Most = 0

  action count when value < Most {
    value += 1
    broadcast Told { value }
  }
  on Told from peer { heard := max(heard, msg.value) }
}
fault crash { total: 1 }

invariant Below: ∀ p ∈ Node: p.heard < Limit
terminal when True

check unfinished { } expect holds
check finished { Most = 1, crash.total = 0 } expect holds
check violated { Limit = 1 } expect violates Below
