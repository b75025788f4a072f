// A refinement with messages, which some steps violate.
model Abstract
param N = 2
message Ask { n: 1..N } from Client to Server
message Tell { n: 1..N } from Server to Client
network set
process Client as c[1..2] { action ask(n in 1..N) { send Ask { n } to server } }
process Server as server {
  durable last: 0..N = 0
  on Ask when msg.n > last { last := msg.n }
  action tell when last > 0 { broadcast Tell { n: last } }
}

model Concrete
param N = 2
message Note { n: 1..N } from Server to Server
message Tell { n: 1..N } from Server to Client
message Ask { n: 1..N } from Client to Server
network set
process Client as c[1..2] { action ask(n in 1..N) { send Ask { n } to server } }
process Server as server {
  durable seen: 0..N = 0
  on Ask { seen := msg.n; send Note { n: msg.n } to self }
  on Note { broadcast Tell { n: msg.n } }
  on Ask when seen > 0 { reply Tell { n: seen } }
}
refines Abstract with { Server.last = seen }
