/// A cache whose entries expire. When it is full, it evicts the entry that was used least recently.
model TtlCache

param Capacity = 2
param Keys = 3
param Values = 1
/// The time to live of an entry, in seconds.
param Life = 2

type Key = 1..Keys
type Value = 1..Values
type Entry = { key: Key, value: Value, left: 1..Life }

/// Least recently used first.
state entries: Seq<Entry, Capacity> = []
state present: Set<Key> = {}
/// The answer to `get` and `pop`.
ghost found: Option<Value> = None
/// The keys that a call has evicted to make room.
ghost evicted: Seq<Key, 1> = []

define only(key: Key) = [entry for entry in entries where entry.key = key]
define without(key: Key) = [entry for entry in entries where entry.key != key]
define lookup(key: Key) = if only(key) = [] then None else Some(head(only(key)).value)

procedure keep(kept: Seq<Entry, Capacity>) {
  entries := kept
  present := { entry.key for entry in kept }
}

action put(key in Key, value in Value) {
  let others = without(key)
  let isFull = len(others) = Capacity
  if isFull { evicted := [head(others).key] }
  keep((if isFull then tail(others) else others) + [{ key, value, left: Life }])
}

/// Reading an entry protects it from eviction, but does not extend its life.
action get(key in Key) {
  found := lookup(key)
  keep(without(key) + only(key))
}

action pop(key in Key) {
  found := lookup(key)
  keep(without(key))
}

/// One second passes.
action wait { keep([entry with { left: entry.left - 1 } for entry in entries where entry.left > 1]) }

invariant OneEntryPerKey: len(entries) = len(present)
