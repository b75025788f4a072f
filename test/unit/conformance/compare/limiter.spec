/// Admits one request, and the next only after a pause of random length.
model Limiter
state now: 0..3 = 0
state skewed: Map<Server, 0..1> = { s: 0 for s in Server }
action wait when now < 3 { now += 1 }
action hurry(s in Server) { skewed[s] := 1 }

process Server as s[1..2] {
  durable next: 0..5 = 0
  action admit when now ≥ next {
    pick pause in 1..2
    next := now + pause
  }
}
fault crash { total: 1 }
terminal when True
