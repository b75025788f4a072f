model Tallies
process Server as s[1..2] ordered {
  volatile total: 0..3 = 0
  action add when total < 2 { total += 1 }
}
fault crash { total: 1 }
terminal when True
