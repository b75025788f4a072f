// Links that fail one after another, among only some of the processes.
model PartialPartitions
param N = 3
message Ping from Node | Source to Node
network set

process Source as source { action ping(p in Node) { send Ping to p } }
process Node as n[1..N] {
  durable heard: Bool = False
  action pass(p in Node) when heard and not partitioned(self) { send Ping to p }
  on Ping { heard := True }
}
fault partition { of: Node, total: 2, partial: True }

invariant Bridged: ∀ p ∈ Node: p.heard → ∃ q ∈ Node: q ≠ p ∧ ¬partitioned(p, q)
invariant Whole: ¬partitioned() ∨ partitioned(source, Node)
