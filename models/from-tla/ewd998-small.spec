/// Safra's termination detection, in which the token counts the messages in flight. Translated from EWD998.tla with the
/// configuration EWD998Small.cfg, with the same states under its state constraint.
model EWD998Small
  cites "EWD998.tla", "tlaplus/Examples, specifications/ewd998"
  cites "Dijkstra, EWD 998"

// CONSTANT N
param N = 3
assume N > 0

// TypeOK allows all integers. These ranges cover every state that is one step from a state within the constraint.
type Color = White | Black
type Pending = 0..4
type Counter = -3*N..4
type Sum = -3*N*N..9+4
type Token = { at_: Node, sum: Sum, color: Color }

process Node as n[0..N-1] ordered {
  shared active: Bool in {False, True}
  shared color: Color in {White, Black}
  shared counter: Counter = 0  // messages sent minus messages received
  shared pending: Pending = 0  // messages in flight to this node
}
state token: Token in { { at_: n, sum: 0, color: Black } for n in Node }

// InitiateProbe: TLC generates a step for each true disjunct, whereas here the three form a single guard
action initiateProbe when token.at_ = n0 ∧ (token.color = Black ∨ n0.color = Black ∨ n0.counter + token.sum > 0) {
  token := { at_: Node[N - 1], sum: 0, color: White }
  n0.color := White
}

// PassToken(i)
action passToken(i in Node) when i ≠ n0 ∧ ¬i.active ∧ token.at_ = i {
  token := {
    at_: Node[index(i) - 1],
    sum: token.sum + i.counter,
    color: if i.color = Black then Black else token.color
  }
  i.color := White
}

// SendMsg(i): \E j \in Node \ {i} becomes a second parameter
action sendMessage(i in Node, j in Node) when i.active ∧ j ≠ i {
  i.counter += 1
  j.pending += 1
}

// RecvMsg(i)
action receive(i in Node) when i.pending > 0 {
  i.pending -= 1
  i.counter -= 1
  i.color := Black
  i.active := True
}

// Deactivate(i)
action deactivate(i in Node) when i.active { i.active := False }

fair weak (initiateProbe | passToken) as System

// StateConstraint
constraint (∀ i ∈ Node: i.counter ≤ 3 ∧ i.pending ≤ 3) ∧ token.sum ≤ 9

define inFlight = sum(i.pending for i in Node)  // B
define terminated = (∀ i ∈ Node: ¬i.active) ∧ inFlight = 0
define detected = token.at_ = n0 ∧ token.color = White ∧ token.sum + n0.counter = 0 ∧ n0.color = White ∧ ¬n0.active

invariant TerminationDetection: detected → terminated

// Inv: P0, and one of P1 to P4
define passed(i: Node) = index(i) > index(token.at_)
invariant Inv:
  ∧ inFlight = sum(i.counter for i in Node)
  ∧ (∨ ((∀ i ∈ Node: passed(i) → ¬i.active) ∧ token.sum = sum(i.counter for i in Node where passed(i)))
     ∨ sum(i.counter for i in Node where ¬passed(i)) + token.sum > 0
     ∨ (∃ i ∈ Node: ¬passed(i) ∧ i.color = Black)
     ∨ token.color = Black)

property Liveness: terminated ⇝ detected

// CHECK_DEADLOCK FALSE
terminal when True

check default { N = 2 } expect holds, states 6876
// The published configuration. TLC generates 11238019 transitions because of the disjuncts in InitiateProbe.
check deep { } expect holds, states 1520618, transitions 10507635
