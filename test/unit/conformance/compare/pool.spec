/// Which numbers are left, only the model knows.
model Pool

state pool: Set<1..3> in {{1}, {2, 3}}

process Taker as taker {
  volatile taken: 0..3 = 0
  action take(number in pool) when taken = 0 { taken := number }
}
terminal when True
