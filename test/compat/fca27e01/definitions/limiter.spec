model Limiter
state now: 0..3 = 0
action wait when now < 3 { now += 1 }

process Server as server {
  volatile next: 0..5 = 0
  action admit when now ≥ next { pick pause in 1..2; next := now + pause }
}
terminal when True
