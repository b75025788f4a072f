/// First in, first out.
theory QueueObject
type Value
param Capacity = 1000000000  // enough for any log; a model sets its own

object Queue {
  state queue: Seq<Value, Capacity> = []
  op enqueue(item: Value) { append item to queue }
  op dequeue(): Option<Value> {
    if queue = [] { return None }
    let first = head(queue)
    queue := tail(queue)
    return Some(first)
  }
}
