use "election.spec"
model Bully
process Node as n[1..2] ordered {
  shared leader: Bool = False
  action lead when self = n2 ∧ ¬leader { leader := True }
}
fair weak Node     // without it, nobody need ever lead
terminal when n2.leader
satisfies Election with {
  Process = Node,
  leaders = { p for p in Node where p.leader }
}
