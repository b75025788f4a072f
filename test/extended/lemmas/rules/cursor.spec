/// A consumer reads a topic from an offset, and commits after it has handled a record.
model Cursor
param Max = 3
type Value = symmetric v[1..2]
state topic: Seq<Value, Max> = []
state handled: Set<Value> = {}
state offset: 0..Max = 0
action publish(v in Value) when len(topic) < Max { append v to topic }
process Consumer as consumer {
  volatile item: Option<Value> = None
  task consume {
    step fetch when offset < len(topic) { item := Some(topic[offset + 1]) }
    step handle { insert item.value into handled }
    step commit { offset += 1; goto fetch }
  }
}
fault restart { total: 1 }
invariant AtLeastOnce: ∀ i ∈ 1..len(topic): i ≤ offset → topic[i] ∈ handled
terminal when True
