/// A key-value store with one register per key. `remove` is like `delete`, but returns whether the key had a value.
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

param Length = 1000000000  // large enough for any log; models override it
type Text = Seq<Value, Length>

/// A key-value store whose values are strings or lists that can be appended to.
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
