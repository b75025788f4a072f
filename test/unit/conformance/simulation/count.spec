/// Nodes that share a counter.
model Count

param Nodes = 2
param Most = 1

message Count { count: 0..Most }
network set

process Node as n[1..Nodes] {
  durable count: 0..Most = 0

  action up bound count < Most { count += 1 }
  action tell { broadcast Count { count } }
  on Count { if msg.count > count { count := msg.count } }
}

fault crash { total: 1 }
terminal when True
