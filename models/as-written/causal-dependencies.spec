use "../../spec/causality.spec"

/// Causal consistency as the document sketches it. A value has no dependencies (line 328), and they are always met (line 338): a node
/// offers an effect without its cause. That a client then reads the effect and misses the cause was suspected too. Here it does not,
/// because all keys have the same nodes and a get asks them all. It does where the cause's timestamp is 0, which no get accepts; and
/// `Instant::now().elapsed()` is 0 unless the clock happens to move between the two calls.
///
/// The comments name the line of the document that a statement stands for. `write_to_node_with_causal_deps` is empty (line 357), so
/// that to the letter no get finds anything; here it stores the value. Two keys are written, once each. Each visit of a node by a put
/// is a step; nothing comes between the visits of a get.
model CausalDependenciesAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::causal_put, causal_get, satisfies_causal_deps"

param Nodes = 2
/// False: as it is written. True: the twin, in which a value counts only at a node that has what it depends on.
param Looks = False
/// The least that `Instant::now().elapsed()` comes to.
param Least: 0..1 = 1

type Key = Cause | Effect
define causesOf(key: Key) = if key = Effect then {Cause} else {}

state timestamp: Map<Key, Option<0..1>> = { [Cause]: None, [Effect]: None }  // None: not put yet
state visited: Map<Key, 0..Nodes> = { [Cause]: 0, [Effect]: 0 }  // causal_put, line 232: how far the loop is

process Node as n[1..Nodes] ordered {
  shared data: Set<Key> = {}  // add_node, line 115
  // satisfies_causal_deps, line 338: Ok(true). The twin differs here, and nowhere else.
  define offered = { key for key in data where ¬Looks ∨ causesOf(key) ⊆ data }
}

// causal_get, lines 245 to 256: whether it returns a value.
define found(key: Key) = ∃ p ∈ Node: key ∈ p.offered ∧ timestamp[key].value > 0

/// Whoever puts the effect has read the cause, or has put it.
action put(key in Key) when timestamp[key] = None ∧ ∀ c ∈ causesOf(key): found(c) ∨ visited[c] = Nodes {
  pick elapsed in Least..1 { timestamp[key] := Some(elapsed) }  // causal_put, line 219
}
action write(key in Key) when timestamp[key] ≠ None ∧ visited[key] < Nodes {
  visited[key] += 1  // causal_put, line 232
  insert key into Node[visited[key]].data  // causal_put, line 233
}

satisfies CausalConsistency with {
  Node = Node,
  Event = Key,
  seen = { p: p.offered for p in Node },
  causes = { key: causesOf(key) for key in Key }
}
invariant GetFindsCause cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵": found(Effect) → found(Cause)
terminal when visited[Effect] = Nodes

check default { } expect violates CausalOrder
check clients { } checks GetFindsCause expect holds
check timestampZero { Least = 0 } expect violates GetFindsCause
check twin { Looks = True } expect holds
