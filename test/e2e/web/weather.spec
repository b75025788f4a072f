/// A run with every mark that the environment can leave in a diagram.
model Weather

message Ping from Node to Node
message Pong from Node to Node
network unordered capacity 4 overflow bound

process Node as n[1..3] {
  volatile heard: Bool = False
  durable answered: Bool = False
  durable pinged: Bool = False

  action ping when ¬pinged {
    pinged := True
    broadcast Ping
  }
  on Ping {
    heard := True
    reply Pong
  }
  on Pong { answered := True }
}

fault crash { total: 1 }
fault loss { total: 1 }
fault duplication { total: 1 }
fault partition { total: 1 }
fault pause { total: 1 }
fair weak restart
terminal when True

run storm {
  n1.ping
  partition {n2}
  lose Ping to n3
  heal
  duplicate Ping to n2
  pause n2
  crash n3
  resume n2
  deliver Ping to n2
  restart n3
  deliver Ping to n2
  expect n1.answered
}
