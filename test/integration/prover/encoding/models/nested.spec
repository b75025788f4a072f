// Collections inside other values, as choices and in messages, and sizes that are computed.
model Nested
param N = 2
param Max = 1
param Top = if N > 2 ∧ (Max = 1 ∨ Max > 3) then N else if (N = 1 → Max = 2) <=> True then 2 else 1
type Few = Set<0..Top, Max>
type Holder = Empty | Full(items: Few)
message Votes { voters: Set<Node> } from Node to Node
message Tick from Node to Node
network set

state record: { few: Few, stock: Bag<Bool, 2> } = { few: {}, stock: {True} }
state holder: Holder = Empty
state table: Map<Bool, Few> = { b: {} for b in Bool }
state flags: Set<Map<Node, Bool>> = {}
state size: 0..Top * N = 0

process Node as n[1..N] {
  durable seen: Map<Node, Bool> = { p: p = self for p in Node }
  define knows(p: Node) = seen[p]
  action tell(s in subsets(Node)) when isQuorum(s) { send Votes { voters: s } to self }
  action look(m in Map<Node, Bool>) { seen := m; flags := if m[self] then {m} else flags ∪ {seen} }
  action spread { for p in Node { seen[p] := knows(self) } }
  action tick { for i in 1..Max { if ¬sent(Tick from self) { broadcast Tick } } }
  action drill { for i in 1..Max { for j in i..Max { size := j } } }
  on Votes when sent(Votes { voters: msg.voters } to self) { size := len(msg.voters) }
  on Tick { }
}

action grow(i in 0..Top) { record := record with { few: record.few ∪ {i} } }
action stock(b in Bool) { if b { insert b into record.stock } else { record.stock := {b} } }
action hold { holder := Full(record.few ∪ table[True]) }
action file(i in 0..Top) { table := table with { [True]: {i, size mod 2} } }
action local { var copy = [record.few]; copy[size] := {}; table[False] := copy[1] }
action scale { size := N * len({ size, 1, Top }) }

invariant Sent: ∃ s ∈ subsets(Node): sent(Votes { voters: s }) ∧ len(s) = size
invariant Agree: ∀ p ∈ Node: p.seen ∈ flags ∨ record.stock[True] > 1
invariant Pairs: isQuorum({ (p, q) for p, q in Node where p.seen[q] }, { (p, q) for p, q in Node })
