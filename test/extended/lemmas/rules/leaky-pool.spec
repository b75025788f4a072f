/// A worker that restarts never returns its connection to the pool.
model LeakyPool
param Workers = 3
param Size = 2
state idle: 0..Size = Size
process Worker as w[1..Workers] {
  task work {
    step borrow when idle > 0 { idle -= 1 }
    step query { }
    step giveBack { idle += 1; goto borrow }
  }
}
fault restart { total: 1 }
invariant Limited: count(w in Worker where w at query) ≤ Size
terminal when True
