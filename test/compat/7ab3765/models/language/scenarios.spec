model Scenarios
message Ask { n: 1..2 } from Client to Server
message Done from Server to Client
network unordered capacity 2
process Server as server { on Ask from c { reply Done } }
process Client as c[1..2] {
  durable asked: 0..2 = 0
  action ask when asked = 0 { pick n in 1..2; asked := n; send Ask { n } to server }
  on Done { asked := 0 }
}
fault crash { of: Client, total: 1 }
fault loss { total: 1 }
terminal when True
run story {
  c1.ask with { n: 2 }                          // a pick, by name
  expect c1.asked = 2
  expect disabled c1.ask
  deliver Ask { n: 2 } from c1 to server        // fields, from and to may be left out
  lose Done to c1
  crash c2
  expect ¬up(c2)
  restart c2
}
