/// Transactional reads and appends, as in Elle's list-append workload. Linearizability of `txn` is strict serializability.
theory ListsObject
type Key
type Value
param Length = 1000000000  // maximum list and transaction length; large enough for any log, and models override it

type Items = Seq<Value, Length>
/// One operation of a transaction. The result fills in the items of each read.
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
