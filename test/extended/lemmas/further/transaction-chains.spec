/// Transactions, ordered by timestamp, visit a chain of shards. At each, they read at most one key and write at most
/// one other, or abort on a conflict. Version 0 of a key is its initial value.
model TransactionChains
  cites "aman-goel/ivybench", "i4/ivy/database_chain_replication.ivy"

param Transactions = 3
param Keys = 2
param Shards = 2

type Key = symmetric k[1..Keys]
type Shard = symmetric s[1..Shards]

state home: Map<Key, Shard> in Map<Key, Shard>

process Transaction as t[1..Transactions] ordered {
  shared status: Running | Committed | Aborted = Running
  shared wrote: Set<Key> = {}
  shared versionRead: Map<Key, Option<0..Transactions>> = { k: None for k in Key }
  durable visited: Set<Shard> = {}

  action visit(shard in Shard, read in Option<Key>, write in Option<Key>, isLast in Bool)
      when status = Running ∧ shard ∉ visited ∧ read ≠ write {
    require read = None ∨ home[read.value] = shard
    require write = None ∨ home[write.value] = shard
    if (write ≠ None ∧ isTooLate(write.value)) ∨ (read ≠ None ∧ isDirty(read.value)) {
      status := Aborted
    } else {
      if read ≠ None {
        let version = choose v in 0..Transactions where isLatest(read.value, v)
        versionRead[read.value] := Some(version)
      }
      if write ≠ None { insert write.value into wrote }
      insert shard into visited
      if isLast { status := Committed }
    }
  }

  define isTooLate(key: Key) = ∃ t ∈ Transaction:
    t > self ∧ t.status ≠ Aborted ∧ (key ∈ t.wrote ∨ t.versionRead[key] ≠ None)
  define isVisible(key: Key, t: Transaction) = t < self ∧ t.status ≠ Aborted ∧ key ∈ t.wrote
  define isLatest(key: Key, version: Int) =
    ∧ version = 0 ∨ isVisible(key, Transaction[version])
    ∧ ∀ t ∈ Transaction: isVisible(key, t) → index(t) ≤ version
  define isDirty(key: Key) = ∃ t ∈ Transaction: t.status = Running ∧ isLatest(key, index(t))
}

/// A committed read misses no earlier committed write.
invariant Serializable: ∀ writer, reader ∈ Transaction, k ∈ Key:
  writer < reader
  ∧ writer.status = Committed
  ∧ reader.status = Committed
  ∧ k ∈ writer.wrote
  ∧ reader.versionRead[k] ≠ None
    → index(writer) ≤ reader.versionRead[k].value

check default { } checks Serializable expect holds
