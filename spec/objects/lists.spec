/// Lists that are read and appended to in transactions, as in Elle's list-append workload. Linearizable here is strictly serializable.
theory ListsObject
type Key
type Value
param Length = 1000000000  // of a list and of a transaction: enough for any log; a model sets its own

type Items = Seq<Value, Length>
/// The items of a read are filled in by the result.
type Access = Append(key: Key, item: Value) | R(key: Key, items: Items)
type Accesses = Seq<Access, Length>

object Lists {
  state lists: Map<Key, Items> = { k: [] for k in Key }
  op txn(all: Accesses): Accesses {
    let seen = [filled(all[i], all[1..i], lists) for i in 1..len(all)]
    for access in all {
      match access {
        Append(key, item) { append item to lists[key] }
        R(key, items) { }
      }
    }
    return seen
  }
}

define appendedTo(access: Access, wanted: Key): Items = match access {
  Append(key, item): if key = wanted then [item] else [],
  R(key, items): []
}

define filled(access: Access, upToIt: Accesses, before: Map<Key, Items>): Access = match access {
  Append(key, item): access,
  R(key, items): R(key, before[key] + [one for a in upToIt, one in appendedTo(a, key)])
}
