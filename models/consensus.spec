/// The abstract specification of consensus: a single step chooses a value, and the choice never changes.
model Consensus
  cites "Lamport, Paxos Made Simple, 2001", "§2.1"
  cites "Consensus.tla", "tlaplus/Examples, specifications/PaxosHowToWinATuringAward"

param Values = 2

type Value = symmetric v[1..Values]

state chosen: Set<Value> = {}

action choose(v in Value) when chosen = {} { insert v into chosen }

invariant OneValue: len(chosen) ≤ 1
reachable Chosen: chosen ≠ {}

terminal when chosen ≠ {}

check default { } expect holds, states 3
