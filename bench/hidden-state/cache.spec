/// A cache that evicts the key that was used least recently. Only the answers of `get` reveal its state.
model Cache
param Keys = 4
param Size = 3
type Key = 1..Keys

state order: Seq<Key, Size> = []
ghost hit: Bool = False

action put(key in Key) {
  let others = [other for other in order where other != key]
  order := (if len(others) = Size then tail(others) else others) + [key]
}

action get(key in Key) when key in order {
  order := [other for other in order where other != key] + [key]
  hit := True
}

action drop(key in Key) { order := [other for other in order where other != key] }
