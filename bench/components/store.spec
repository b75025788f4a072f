use "counter.spec"

/// Two shards and a client library that routes, numbers and retries calls.
model Store
param Clients = 2
param MaxCalls = 1
param MaxTries = 2
param Slots = 4
type Key = Left | Right
type Kind = Add | Read
type Count = 0..Slots

include ShardSpec as A with { User = Client, Kind = Kind, MaxCalls = MaxCalls, Slots = Slots, Servers = 2 }
include ShardSpec as B with { User = Client, Kind = Kind, MaxCalls = MaxCalls, Slots = Slots }

object Counters {
  state counts: Map<Key, Count> = { k: 0 for k in Key }
  op add(key: Key): Count { counts[key] += 1; return counts[key] }
  op read(key: Key): Count { return counts[key] }
}
history ops: Counters by Client

process Client as client[1..Clients] {
  durable number: 0..MaxCalls = 0
  durable open: Option<{ key: Key, kind: Kind }> = None
  durable tries: 0..MaxTries = 0
  procedure transmit() {
    tries += 1
    if open.value.key = Left {
      pick server in A.Server
      send A.Request { call: number, kind: open.value.kind } to server
    } else {
      pick server in B.Server
      send B.Request { call: number, kind: open.value.kind } to server
    }
  }
  procedure finish(key: Key, call: 1..MaxCalls, result: Count) {
    if open != None and open.value.key = key and call = number {
      respond ops with result
      open := None
      tries := 0
    }
  }
  action begin(key in Key, kind in Kind) when open = None bound number < MaxCalls {
    number += 1
    open := Some({ key: key, kind: kind })
    if kind = Add { invoke ops.add(key) } else { invoke ops.read(key) }
    transmit()
  }
  action retry when open != None bound tries < MaxTries { transmit() }
  on A.Response { finish(Left, msg.call, msg.count) }
  on B.Response { finish(Right, msg.call, msg.count) }
}

invariant Linearizable: linearizable(ops)
terminal when True
check default { } expect holds
