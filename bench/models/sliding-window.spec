/// Benchmark: a deep, narrow state space. A sender may run ahead of the acknowledgements, and goes back after a timeout.
/// There are about 2 × Messages levels, and a timeout leads to a state that is up to Window levels old.
model SlidingWindow

param Messages: 1..1000000 = 6000
param Window: 1..10000 = 2000

process Sender as sender {
  durable next: 0..Messages = 0
  durable acknowledged: 0..Messages = 0

  action transmit when next < Messages ∧ next < acknowledged + Window { next := next + 1 }
  action acknowledge when acknowledged < next { acknowledged := acknowledged + 1 }
  action goBack { next := acknowledged }
}

invariant Ordered: sender.acknowledged ≤ sender.next

check default { } expect holds
