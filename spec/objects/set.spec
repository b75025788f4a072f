/// A set whose `read` returns all elements at once, as in Jepsen's set workloads.
theory SetObject
type Value

object ValueSet {
  state elements: Set<Value> = {}
  op add(element: Value) { insert element into elements }
  op remove(element: Value) { remove element from elements }
  op contains(element: Value): Bool { return element ∈ elements }
  op read(): Set<Value> { return elements }
}
