/// Change capture: a connector scans a table in chunks while it follows the log.
model Backfill

param Keys = 2
param MaxWrites = 3
param Watermarks = True  // the fix: write a mark after each chunk, and patch the chunk up to it

type Key = 1..Keys
type Version = 0..MaxWrites
type Event = Change(key: Key, version: Version) | Mark

state wal: Seq<Event, MaxWrites + Keys> = []
state table: Map<Key, Version> = { k: 0 for k in Key }
state writes: Version = 0
state sink: Map<Key, Option<Version>> = { k: None for k in Key }

action write(k in Key) bound writes < MaxWrites {
  writes += 1
  table[k] := writes
  append Change(k, writes) to wal
}

process Connector as connector {
  durable position: 0..MaxWrites+Keys = 0
  durable scanned: 0..Keys = 0
  volatile chunk: Option<Version> = None
  volatile upTo: Option<0..MaxWrites+Keys> = None

  action scan when scanned < Keys and chunk = None { chunk := Some(table[scanned + 1]) }
  action fence when chunk != None and upTo = None {
    if Watermarks { append Mark to wal }
    upTo := Some(len(wal))
  }
  action follow when position < len(wal) and (scanned = Keys or (upTo != None and position < upTo.value)) {
    position += 1
    match wal[position] {
      Change(key, version) {
        if key <= scanned { sink[key] := Some(version) }
        else if Watermarks and key = scanned + 1 { chunk := Some(version) }
      }
      Mark { }
    }
  }
  action emit when upTo = Some(position) {
    scanned += 1
    sink[scanned] := chunk
    chunk := None
    upTo := None
  }
}

fair weak Connector
define caughtUp = connector.scanned = Keys and connector.position = len(wal)
invariant Exact: caughtUp => forall k in Key: sink[k] = Some(table[k])
step invariant NeverBack: forall k in Key: old(sink[k]) != None => sink[k].value >= old(sink[k]).value
property Finishes: eventually connector.scanned = Keys

check default { } expect holds
check bug { Watermarks = False } expect violates Exact
