use "./backfill.spec"
model BackfillProof from Backfill
proof default { }
define changes(i: Int, k: Key) = wal[i] is Change and wal[i].key = k
/// v is a version of k from which the rest of the log leads to the table's version
define tracks(k: Key, v: Version) = v = table[k] or exists i in connector.position+1..len(wal): changes(i, k)
lemma Position: connector.position <= len(wal)
lemma Last: forall i in 1..len(wal):
  wal[i] is Change => wal[i].version = table[wal[i].key] or exists j in i+1..len(wal): changes(j, wal[i].key)
lemma Sink: forall k in Key:
  if k <= connector.scanned then sink[k] != None and tracks(k, sink[k].value) else sink[k] = None
lemma Chunk:
  connector.chunk != None => connector.scanned < Keys and tracks(connector.scanned + 1, connector.chunk.value)
lemma Fenced: connector.upTo != None => connector.chunk != None and connector.upTo.value <= len(wal)
lemma Written: forall i in 1..len(wal): wal[i] is Change => wal[i].version <= writes
lemma TableWritten: forall k in Key: table[k] <= writes
lemma Sorted: forall i, j in 1..len(wal):
  i < j and wal[i] is Change and wal[j] is Change => wal[i].version <= wal[j].version
lemma SinkBehind: forall k in Key:
  sink[k] != None
    => sink[k].value <= writes
       and forall i in connector.position+1..len(wal): wal[i] is Change => sink[k].value <= wal[i].version
lemma ChunkBehind:
  connector.chunk != None
    => connector.chunk.value <= writes
       and (connector.upTo != None
              => forall i in connector.upTo.value+1..len(wal):
                   wal[i] is Change => connector.chunk.value <= wal[i].version)
lemma Length: len(wal) = writes + connector.scanned + (if connector.upTo = None then 0 else 1)
