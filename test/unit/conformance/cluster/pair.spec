// Two nodes on a network that loses nothing.
model Pair
message Hello { n: 1..2 } from A to B
network fifo capacity 2
process A as a {
  durable done: 0..2 = 0
  action first when done = 0 { done := 1; send Hello { n: 1 } to b }
  action second when done = 1 { done := 2; send Hello { n: 2 } to b }
}
process B as b {
  durable got: 0..2 = 0
  durable count: 0..2 = 0
  on Hello { got := msg.n; count += 1 }
}
invariant NoGap: b.got = b.count
fault crash { total: 1 }
terminal when True
