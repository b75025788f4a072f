/// Several registers, read and written in transactions: linearizable here is strictly serializable.
theory RegistersObject
type Key
type Value
param Length = 1000000000  // of a transaction: enough for any log; a model sets its own

/// Read or write, the register, and the value. That of a read is filled in by the answer.
type Access = (Mode, Key, Option<Value>)
type Mode = R | W  // a model declares the same, and says `with { Mode = Mode }`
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
