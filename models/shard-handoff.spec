use "../spec/storage.spec"

/// Shard migration, without failures. Each key belongs to a shard, which is replicated on several servers. A router writes to all
/// replicas and moves a shard in three steps: copy, switch, drop. A copy taken during a write may miss that write permanently.
model ShardHandoff
  cites "Day 49: 高级分布式系统语义分析", "公理 49.2"

param Servers = 3
param Copies = 2
param Shards = 2
param Keys = 2
param Values = 1
/// If False, a move does not wait for the shard's pending write to finish.
param Drains = True
assume Copies < Servers

type Key = k[1..Keys] ordered
type Shard = 1..Shards
type Value = symmetric v[1..Values]
type Table = Map<Key, Option<Value>>

define shardOf(key: Key) = (index(key) - 1) mod Shards + 1

message Put { key: Key, value: Value } from Router to Server
message Done { shard: Shard } from Server to Router
message HandOver { shard: Shard, heir: Server } from Router to Server
message Install { shard: Shard, table: Table } from Server to Server
message Installed { shard: Shard } from Server to Router
message Drop { shard: Shard } from Router to Server
message Dropped { shard: Shard } from Server to Router

network unordered capacity Shards * (Copies + 1)

process Router as router {
  durable owners: Map<Shard, Set<Server>> = { s: { n for n in Server where index(n) ≤ Copies } for s in Shard }
  /// The servers that have not yet acknowledged each shard's pending write.
  durable awaited: Map<Shard, Set<Server>> = { s: {} for s in Shard }
  durable leaving: Map<Shard, Option<Server>> = { s: None for s in Shard }

  action put(key in Key, value in Value) when awaited[shardOf(key)] = {} ∧ leaving[shardOf(key)] = None {
    awaited[shardOf(key)] := owners[shardOf(key)]
    broadcast Put { key, value } to owners[shardOf(key)]
  }
  on Done from server { remove server from awaited[msg.shard] }

  action move(shard in Shard, owner in owners[shard], heir in Server ∖ owners[shard])
      when leaving[shard] = None ∧ (Drains → awaited[shard] = {}) {
    leaving[shard] := Some(owner)
    send HandOver { shard, heir } to owner
  }
  on Installed from heir {
    insert heir into owners[msg.shard]
    remove leaving[msg.shard].value from owners[msg.shard]
    send Drop { shard: msg.shard } to leaving[msg.shard].value
  }
  on Dropped { leaving[msg.shard] := None }
}

process Server as n[1..Servers] ordered {
  durable table: Table = { k: None for k in Key }

  on Put { table[msg.key] := Some(msg.value); reply Done { shard: shardOf(msg.key) } }
  on HandOver {
    send Install {
      shard: msg.shard,
      table: { k: if shardOf(k) = msg.shard then table[k] else None for k in Key }
    } to msg.heir
  }
  on Install {
    for k in Key where shardOf(k) = msg.shard { table[k] := msg.table[k] }
    send Installed { shard: msg.shard } to router
  }
  on Drop {
    for k in Key where shardOf(k) = msg.shard { table[k] := None }
    reply Dropped { shard: msg.shard }
  }
}

satisfies Storage with {
  Data = Key,
  Shard = Shard,
  Replica = Server,
  Content = Value,
  shardOf = { k: shardOf(k) for k in Key },
  replicasOf = router.owners,
  content = { n: n.table for n in Server },
  valid = { s for s in Shard where router.leaving[s] = None },
  unsettled = { k for k in Key where router.awaited[shardOf(k)] ≠ {} }
}

reachable Moved: Server[Servers].table[k1] ≠ None

check default { } expect holds
check hasty { Drains = False, Shards = 1 } expect violates StorageConsistency
