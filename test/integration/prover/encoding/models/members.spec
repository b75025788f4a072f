// Types of a fixed size whose members are too many to list.
model Members
type V = v[1..8] ordered
type W = symmetric { a, b, c, d, e, f, g }
message M { w: W } from Node to Node
state s: Set<W> = {}
state top: V = V[8]
process Node as n[1..7] ordered {
  durable k: Set<Node> = {self}
  action meet(p in Node) { insert p into k; top := V[len(k)] }
  action say(w in W ∖ s) when self = n1 { send M { w } to n7 }
  on M { insert msg.w into s }
}
invariant A: len(s) + copies(M) < 2 ∨ s = W
invariant B: isQuorum(n1.k ∪ n2.k ∪ n3.k) ∨ (choose p in Node where len(p.k) = 1) = n1
invariant C: sum(index(p) for p in n2.k) > index(top) - 6
