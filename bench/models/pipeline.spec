/// A source numbers its records, and a chain of stages forwards them to a sink. A full queue blocks its sender.
model Pipeline
param Stages = 6
param Records = 6
message Record { number: 1..Records } from Stage to Stage
network fifo capacity 2 each overflow block

process Stage as s[0..Stages + 1] ordered {
  durable produced: 0..Records = 0
  durable held: Option<1..Records> = None
  durable stored: 0..Records = 0

  action produce when index(self) = 0 ∧ produced < Records { produced += 1; send Record { number: produced } to s1 }
  on Record when held = None { held := Some(msg.number) }
  action forward when index(self) ≤ Stages ∧ held ≠ None {
    send Record { number: held.value } to Stage[index(self) + 1]
    held := None
  }
  action store when index(self) = Stages + 1 ∧ held ≠ None {
    assert held.value = stored + 1, "records arrive in order"
    stored += 1
    held := None
  }
}
invariant NothingInvented: Stage[Stages + 1].stored ≤ s0.produced
terminal when Stage[Stages + 1].stored = Records
