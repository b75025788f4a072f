// FIFO channels with loss, duplication and resets.
model Channels
param N = 2
param Max = 1
message Data { value: 0..Max } from Client to Server
message End from Client to Server
message Ack { values: Set<0..Max> } from Server to Client
network fifo capacity 4 each

process Server as server {
  durable got: Set<0..Max> = {}
  on Data when msg.value ∉ got { insert msg.value into got; reply Ack { values: got } }
  on End { got := {}; broadcast Ack { values: {} } }
  action tell { for c in Client { send Ack { values: got } to c; if got = {} { send Ack { values: {0} } to c } } }
  on disconnect { got := {} }
}
process Client as c[1..N] {
  durable known: Set<0..Max> = {}
  action write(value in 0..Max) { send Data { value } to server; if value ∈ known { send End to server } }
  action finish { send End to server }
  on Ack { known := msg.values }
}
fault loss
fault duplication { total: 3 }
fault disconnect { total: 1 }

invariant InOrder: ¬inFlight(Data { value: Max } before Data { value: 0 })
invariant Ends: ∀ c ∈ Client: ¬inFlight(Data from c before End)
invariant Repeats: ∃ c ∈ Client: inFlight(Ack { values: server.got } to c before Ack)
invariant Once: ∀ c ∈ Client: copies(Ack to c) ≤ 1
invariant Balanced: copies(Data) + copies(End) > copies(Ack { values: {} })
invariant Ready: enabled(Server.on End)
