use "../../spec/causality.spec"

/// Causal consistency as written in Rust Analysis, "Consistency protocols" (see docs/sources.md). A value's dependency list is
/// always empty (line 328) and the dependency check always passes (line 338), so a node can expose an effect without its cause.
/// Clients normally do not notice, because all keys have the same replicas and a get queries all of them. They do notice if the
/// cause has timestamp 0, which every get ignores, and `Instant::now().elapsed()` is 0 unless the clock ticks between the two calls.
///
/// Line numbers refer to that article. `write_to_node_with_causal_deps` is an empty stub (line 357), so taken literally
/// no get would find anything; the model makes it store the value. Two keys are written, once each. A put takes one
/// step per node, and a get queries all nodes in one atomic step.
model CausalDependenciesAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::causal_put, causal_get, satisfies_causal_deps"

param Nodes = 2
/// False: the code as written. True: the fixed version, in which a node exposes a value only if it has its dependencies.
param Looks = False
/// The smallest value that `Instant::now().elapsed()` can return.
param Least: 0..1 = 1

type Key = Cause | Effect
define causesOf(key: Key) = if key = Effect then {Cause} else {}

state timestamp: Map<Key, Option<0..1>> = { [Cause]: None, [Effect]: None }  // None: not written yet
state visited: Map<Key, 0..Nodes> = { [Cause]: 0, [Effect]: 0 }  // causal_put, line 232: the loop's progress

process Node as n[1..Nodes] ordered {
  shared data: Set<Key> = {}  // add_node, line 115
  // satisfies_causal_deps, line 338: always Ok(true). Fix: check the dependencies.
  define offered = { key for key in data where ¬Looks ∨ causesOf(key) ⊆ data }
}

// causal_get, lines 245 to 256: whether the get returns a value.
define found(key: Key) = ∃ p ∈ Node: key ∈ p.offered ∧ timestamp[key].value > 0

/// A client writes the effect only after it has read or written the cause.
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
