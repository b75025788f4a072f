model Loose
process Server as server {
  volatile total: 0..3 = 0
  action add when total < 2 { total += 1 }
}
terminal when True

model Tight
process Server as server {
  volatile total: 0..3 = 0
  action add when total < 1 { total += 1 }
}
terminal when True
