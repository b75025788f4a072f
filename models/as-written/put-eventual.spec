use "../../spec/eventual.spec"

/// An eventually consistent put as written in Systems Analysis, "Distributed key-value store" (see docs/sources.md). `put_eventual`
/// writes locally and spawns a task for each replica, which sends only the key and the value. Tasks run in any order, so a replica
/// can apply an older value last, even if a single store issues all puts one after the other.
///
/// Line numbers refer to that article. The model has one key, and each spawned task is one step. The source omits `replicate`. With
/// no version to compare, the model assumes that it overwrites the value, and that it never fails.
model PutEventual
  cites "分布式系统深度分析", "KeyValueStore::put_eventual"

param Stores = 2
/// The number of stores that accept puts.
param Writers = 1
param Puts = 2
/// False: the code as written. True: the fixed version, which sends a version and keeps the value with the highest one.
param KeepsNewest = False

/// A value is the number of its put. Only the fixed version reads `version`, a Lamport timestamp.
type Stored = { value: 1..Puts, version: 1..Puts*Stores+Stores }

state puts: 0..Puts = 0

process Store as s[1..Stores] ordered {
  shared data: Option<Stored> = None
  shared spawned: Set<Stored> = {}  // the tasks for this replica that have not run yet

  action put when index(self) ≤ Writers ∧ puts < Puts {
    puts += 1  // model only
    let counter = if data = None then 0 else (data.value.version - 1) div Stores + 1
    let stored = { value: puts, version: counter * Stores + index(self) }
    data := Some(stored)  // put_eventual, line 331
    for replica in Store where replica ≠ self { insert stored into replica.spawned }  // put_eventual, lines 334 to 337
  }

  action replicate(stored in spawned) {
    remove stored from spawned  // put_eventual, line 338
    // Fix: ignore a value that is older than the stored one.
    if KeepsNewest ∧ data ≠ None ∧ data.value.version > stored.version { return }
    data := Some(stored)  // replicate, line 338
  }
}

fair weak Store.replicate

type Answer = Option<1..Puts>
satisfies EventualConsistency with {
  Replica = Store,
  Answer = Answer,
  read = { s: if s.data = None then None else Some(s.data.value.value) for s in Store },
  writing = ∃ s ∈ Store: s.spawned ≠ {}
}
terminal when puts = Puts

check default { } expect violates Convergence
check twin { KeepsNewest = True } expect holds
check twinWithWriters { KeepsNewest = True, Stores = 3, Writers = 3, Puts = 3 } expect holds
