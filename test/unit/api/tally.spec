model Tally
param Max = 2
param Step = 1
process Server as server {
  volatile total: 0..3 = 0
  action add when total < Max { total += Step }
}
terminal when True
check default { } expect holds
check small { Max = 1 } expect holds
