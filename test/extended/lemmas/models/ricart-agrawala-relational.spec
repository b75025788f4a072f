/// Ricart and Agrawala without clocks: a node does not answer a peer that has answered it.
model RicartAgrawalaRelational
param Nodes = 3
type Node = symmetric n[1..Nodes]
state asked: Set<(Node, Node)> = {}
state allowed: Set<(Node, Node)> = {}
state inside: Set<Node> = {}
action ask(p in Node, q in Node) when p ≠ q { insert (p, q) into asked }
action allow(p in Node, q in Node) when (p, q) ∈ asked ∧ q ∉ inside ∧ (q, p) ∉ allowed {
  remove (p, q) from asked
  insert (p, q) into allowed
}
action enter(p in Node) when ∀ q ∈ Node ∖ {p}: (p, q) ∈ allowed { insert p into inside }
action leave(p in inside) { remove p from inside; allowed := allowed ∖ { (p, q) for q in Node } }
invariant Exclusive: ∀ p, q ∈ inside: p = q
