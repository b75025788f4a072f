/// A register that holds one value. `cas` is compare-and-set.
theory RegisterObject
type Value

object Register {
  state value: Option<Value> = None
  op read(): Option<Value> { return value }
  op write(new: Value) { value := Some(new) }
  op cas(expected: Option<Value>, new: Value): Bool {
    if value ≠ expected { return False }
    value := Some(new)
    return True
  }
}
