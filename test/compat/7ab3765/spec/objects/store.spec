/// A key–value store: a register for each key. `remove` is a `delete` that says whether there was a value.
theory StoreObject
type Key
type Value

object Store {
  state value: Map<Key, Option<Value>> = { k: None for k in Key }
  op get(key: Key): Option<Value> { return value[key] }
  op put(key: Key, new: Value) { value[key] := Some(new) }
  op cas(key: Key, expected: Option<Value>, new: Value): Bool {
    if value[key] ≠ expected { return False }
    value[key] := Some(new)
    return True
  }
  op delete(key: Key) { value[key] := None }
  op remove(key: Key): Bool {
    if value[key] = None { return False }
    value[key] := None
    return True
  }
}

param Length = 1000000000  // enough for any log; a model sets its own
type Text = Seq<Value, Length>

/// The same with values that grow: texts, or lists.
object AppendStore {
  state value: Map<Key, Option<Text>> = { k: None for k in Key }
  op get(key: Key): Option<Text> { return value[key] }
  op put(key: Key, new: Option<Text>) { value[key] := new }
  op append(key: Key, more: Text) { value[key] := Some(match value[key] { Some(text): text, None: [] } + more) }
  op cas(key: Key, expected: Option<Text>, new: Option<Text>): Bool {
    if value[key] ≠ expected { return False }
    value[key] := new
    return True
  }
  op delete(key: Key) { value[key] := None }
  op remove(key: Key): Bool {
    if value[key] = None { return False }
    value[key] := None
    return True
  }
}
