/// A FIFO queue.
theory QueueObject
type Value
param Capacity = 1000000000  // large enough for any log; models override it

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
