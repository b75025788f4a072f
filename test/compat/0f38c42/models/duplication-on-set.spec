// `fault duplication` on a `network set`.
model D
message Ping { n: 0..1 } from Node to Node
network set
process Node as n[1..2] { durable c: 0..2 = 0 action ping(i in 0..1) { broadcast Ping { n: i } } on Ping when c < 2 { c += 1 } }
fault duplication { total: 2 }
check default { } expect holds
check no { duplication.total = 0 } expect holds
