model M
process P as p { durable timer t: 0..2 = 2 }
invariant Fresh: not expired(p.t)
terminal when True
