/// Termination detection on a ring (Dijkstra, Feijen and van Gasteren): a token circulates to check that every node is
/// passive. Translated from EWD840.tla, with the same states.
model EWD840
  cites "EWD840.tla", "tlaplus/Examples, specifications/ewd840"
  cites "Dijkstra, Feijen & van Gasteren, EWD 840"

// CONSTANT N, ASSUME N \in Nat \ {0}
param N = 3
assume N > 0

// These types replace TypeOK.
type Color = White | Black

// The token moves to lower indices, and a message to a higher index turns its sender black, so nodes are `ordered` and
// have no symmetry. `in` gives a variable several initial values: active \in [Node -> BOOLEAN].
process Node as n[0..N-1] ordered {
  shared active: Bool in {False, True}
  shared color: Color in {White, Black}
}
state token: Node in Node  // tpos
state tokenColor: Color = Black  // tcolor

// InitiateProbe. TLC generates a step for each true disjunct of a guard, even if they lead to the same state, whereas
// Lockstep generates one step per enabled action. This model therefore has 1817 transitions to TLC's 2001. The test
// suite splits this guard and the next into one action per disjunct, and then gets 2001.
action initiateProbe when token = n0 ∧ (tokenColor = Black ∨ n0.color = Black) {
  token := Node[N - 1]
  tokenColor := White
  n0.color := White
}

// PassToken(i), \E i \in Node \ {0}. As in the module, the colour of i is read before it is reset to white.
action passToken(i in Node) when i ≠ n0 ∧ token = i ∧ (¬i.active ∨ i.color = Black ∨ tokenColor = Black) {
  token := Node[index(i) - 1]
  if i.color = Black { tokenColor := Black }
  i.color := White
}

// SendMsg(i): \E j \in Node \ {i} becomes a second parameter
action sendMessage(i in Node, j in Node) when i.active ∧ j ≠ i {
  j.active := True
  if index(j) > index(i) { i.color := Black }
}

// Deactivate(i)
action deactivate(i in Node) when i.active { i.active := False }

// WF_vars(System)
fair weak (initiateProbe | passToken) as System

define terminated = ∀ i ∈ Node: ¬i.active
define detected = token = n0 ∧ tokenColor = White ∧ n0.color = White ∧ ¬n0.active  // terminationDetected

invariant TerminationDetection: detected → terminated

// Inv: Dijkstra's inductive invariant, P0 to P2
invariant Inv:
  ∨ (∀ i ∈ Node: index(token) < index(i) → ¬i.active)
  ∨ (∃ j ∈ Node: index(j) ≤ index(token) ∧ j.color = Black)
  ∨ tokenColor = Black

// terminated ~> terminationDetected
property Liveness: terminated ⇝ detected

// CHECK_DEADLOCK FALSE
terminal when True

// The module's non-properties TokenAlwaysBlack and FalseLiveness are omitted, because its configuration does not check them.
check default { } expect holds, states 302, transitions 1817
check four { N = 4 } expect holds, states 1566
