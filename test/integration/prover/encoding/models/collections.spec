// Sets, sequences, bags and maps, also as items of each other.
model Collections
param N = 3
param Max = 2
param Length = 2
type Value = symmetric v[1..Max]
type Item = 0..Max

state numbers: Set<Item> = {0}
state few: Set<Item, Length> = {}
state log: Seq<Item, Length> = [Max]
state stock: Bag<Item, Length + 1> = {1, 1}
state groups: Set<Set<Value>> = {}
state table: Map<Value, Seq<Bool, Length>> = { v: [] for v in Value }
state flags: Map<Bool, Item> = { [True]: 1, [False]: 0 }
state one: Option<Value> = None

process Node as n[1..N] {
  durable votes: Set<Node> = {self}
  action vote(p in Node ∖ votes) { insert p into votes }
  action reset when isQuorum(votes) { pick s in subsets(votes) where len(s) = 1; votes := s }
}

action toggle(i in Item) { if i ∈ numbers { remove i from numbers } else { insert i into numbers } }
action keep { few := { Max - i for i in numbers where i ∉ few } }
action push(i in numbers) { append i to log }
action pop { log := tail(log) }
action drop(i in Item) { remove i from stock }
action edit(i in 0..Length) { log[i] := last(log) div 2 }
action sort { log := [i for i in numbers where i ≠ head(log)] }
action rotate { log := log[2..] + log[..1] }
action store(i in log) { insert i into stock }
action combine { stock := (stock ∪ {0, Max}) ∖ (stock ∩ {1, Max}) }
action group(s in Set<Value>) { groups := { g ∩ s for g in groups } ∪ {s} }
action note(v in Value, b in Bool) when len(table[v]) < Length { append b to table[v] }
action swap { flags := { ¬b: flags[b] for b in Bool } with { [True]: max(numbers) } }
action single { one := Some(choose v in Value where table[v] ≠ []) }

invariant Sizes: len(numbers) + len(stock) + len(log) + len(table) > len(groups) + 2 * Max + 2
invariant Small: len(numbers) ≤ 1 ∨ len(stock) = 2 ∨ len(few) > 1
invariant Sums: sum(numbers) + sum(i for i in stock) ≥ sum(i * j for i in log, j in few) + 3
invariant Counts: count(i in stock where i > 0) = count(i in 1..Max, j in i..Max where j ∈ numbers)
invariant Extremes: min(numbers) < max(i + 1 for i in log) - 1
invariant Position: indexOf(log, Max) = 1
invariant Contained: toSet(log) ⊆ numbers ∨ few = toSet(stock)
invariant Included: {1, 1} ⊆ stock ∨ stock[0] > 0
invariant Nested: ∃ g ∈ groups: { v for v in Value where True ∈ table[v] } = g ∨ Value ∖ g ∈ groups
invariant Quorums: ∃ p, q ∈ Node: isQuorum(p.votes ∩ q.votes) ∨ isQuorum(few, numbers)
invariant Listed: [i + j for i in log, j in 0..1 where i ≠ j] = [i + 1 for i in 1..len(log)]
invariant Recent: len(log[len(log) - 2..Max + 1]) = 1
invariant First: (choose i in log where i ∈ numbers) = 0
invariant AnyLog: ∃ s ∈ Seq<Bool, Length>: len(s) = len(log) ∧ (∀ v ∈ Value: table[v] ≠ s)
step invariant Kept: old(log) = log[..len(old(log))] ∧ old(table) = table ∧ old(stock) = stock
