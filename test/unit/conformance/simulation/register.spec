/// A replicated register with a single writer. A majority stores each value before it is returned
/// (Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", 1995).
model Register

param Replicas = 3
param Operations = 1
param Values = 1

type Value = symmetric v[1..Values]
type Number = 0..Operations

message Ask { operation: Number }
message Have { operation: Number, stamp: Number, value: Option<Value> }
message Store { operation: Number, stamp: Number, value: Option<Value> }
message Stored { operation: Number }
network unordered capacity 1 each overflow block

process Replica as r[1..Replicas] ordered {
  durable stamp: Number = 0
  durable value: Option<Value> = None
  durable operation: Number = 0
  volatile phase: Idle | Asking | Storing = Idle
  volatile heard: Set<Replica> = {}

  action write(wanted in Value) when self = r1 ∧ phase = Idle bound operation < Operations {
    operation += 1
    stamp += 1
    value := Some(wanted)
    phase := Storing
    heard := {self}
    broadcast Store { operation, stamp, value }
  }

  action read when phase = Idle bound operation < Operations {
    operation += 1
    phase := Asking
    heard := {self}
    broadcast Ask { operation }
  }

  on Ask { reply Have { operation: msg.operation, stamp, value } }

  on Have from other when phase = Asking ∧ msg.operation = operation {
    adopt(msg.stamp, msg.value)
    insert other into heard
    if 2 * len(heard) > Replicas {
      phase := Storing
      heard := {self}
      broadcast Store { operation, stamp, value }
    }
  }
  on Have when phase ≠ Asking ∨ msg.operation ≠ operation { }

  on Store {
    adopt(msg.stamp, msg.value)
    reply Stored { operation: msg.operation }
  }

  on Stored from other when phase = Storing ∧ msg.operation = operation {
    insert other into heard
    if 2 * len(heard) > Replicas {
      phase := Idle
      heard := {}
    }
  }
  on Stored when phase ≠ Storing ∨ msg.operation ≠ operation { }

  procedure adopt(newer: Number, other: Option<Value>) {
    if newer > stamp {
      stamp := newer
      value := other
    }
  }
}

fault crash { total: 1 }
fault loss { total: 1 }
terminal when True
