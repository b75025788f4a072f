/// Registers that are read and written in transactions. Linearizability of `txn` is strict serializability.
theory RegistersObject
type Key
type Value
param Length = 1000000000  // maximum transaction length; large enough for any log, and models override it

/// One operation of a transaction: read or write, the register, and the value. The result fills in the value of each read.
type Access = (Mode, Key, Option<Value>)
type Mode = R | W  // a model declares the same type and maps it using `with { Mode = Mode }`
type Accesses = Seq<Access, Length>

define written(accesses: Accesses, key: Key) = [a.2 for a in accesses where a.0 = W ∧ a.1 = key]
define after(accesses: Accesses, key: Key, before: Option<Value>) =
  if written(accesses, key) = [] then before else last(written(accesses, key))

object Registers {
  state value: Map<Key, Option<Value>> = { k: None for k in Key }
  op txn(all: Accesses): Accesses {
    let seen = [(all[i].0, all[i].1, after(all[1..i], all[i].1, value[all[i].1])) for i in 1..len(all)]
    for a in all where a.0 = W { value[a.1] := a.2 }
    return seen
  }
}
