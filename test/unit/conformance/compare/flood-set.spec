/// FloodSet: everybody tells everybody what it has heard, for one round more than there are crashes, and takes the least value.
model FloodSet
  cites "Lynch, Distributed Algorithms, 1996", "§6.2"

param Nodes = 3

type Value = 0..1
message Heard { values: Set<Value> } from Node to Node
network synchronous rounds 2

process Node as n[1..Nodes] ordered {
  durable values: Set<Value> = {index(self) mod 2}
  durable decided: Option<Value> = None

  on round 0 { broadcast Heard { values } }
  on round when round > 0 {
    values := values ∪ { v for v in Value, p in Node where inbox(Heard)[p] ≠ None ∧ v ∈ inbox(Heard)[p].value.values }
    if round < 2 { broadcast Heard { values } } else { decided := Some(min(values)) }
  }
}

fault crash { total: 0, restart: False }
fault loss { total: 0 }
fault byzantine { atOnce: 0 }
reachable Decided: ∀ n ∈ Node: n.decided ≠ None
terminal when True
