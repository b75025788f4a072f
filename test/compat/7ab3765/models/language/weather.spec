model Weather
message Ping from Node to Node
network unordered capacity 2 overflow bound
process Node as n[1..2] {
  volatile timer alarm: 0..2
  durable heard: Bool = False
  action wake when ¬running(alarm) ∧ ¬expired(alarm) { start alarm }
  action ping { broadcast Ping }
  on Ping { heard := True }
}
fault partition { total: 1 }
fault pause { total: 1 }
fault drift { total: 1 }
fault duplication { total: 1 }
terminal when True
run weather {
  n1.wake; n2.wake
  drift {n2}                                    // a tick that n2 misses
  tick
  expect expired(n1.alarm) ∧ running(n2.alarm)
  n1.ping
  partition {n2}                                // one of the two sides
  expect partitioned(n1) ∧ partitioned(n1, n2)
  expect disabled deliver Ping to n2
  heal
  duplicate Ping from n1
  pause n2
  expect disabled deliver Ping to n2
  resume n2
  deliver Ping from n1 to n2
}
