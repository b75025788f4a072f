use "election.spec"
model TwoLeaders
process Node as n[1..2] {
  durable leads: Map<1..2, Bool> = { t: False for t in 1..2 }
  action lead(t in 1..2) { leads[t] := True }
}
satisfies Election only { One, Forever } for (t in 1..2) with {
  Process = Node,
  leaders = { p for p in Node where p.leads[t] }
}
  except One because "each node leads on its own"
