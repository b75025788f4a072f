/// A server that admits a request at most every other tick.
model Limiter

state now: 0..3 = 0
action wait when now < 3 { now += 1 }

process Server as server {
  volatile next: 0..5 = 0
  action admit when now ≥ next { next := now + 2 }
}
terminal when True

reachable Later: server.next > 2
