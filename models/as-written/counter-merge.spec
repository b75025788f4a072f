/// A counter with a vector clock as the document sketches it. `merge` takes the maximum of the clocks, and the sum of the counts:
/// what was merged before is counted again.
///
/// The comments name the line of the document that a statement stands for. The sketch has no `.await`: each call is one step.
/// Nobody calls `decrement`.
model CounterMergeAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedCounter::increment, merge"

param Increments = 2
/// False: as it is written. True: the twin, which reads the count off the clock. With decrements that takes a second vector.
param SumsClock = False

state increments: 0..Increments = 0  // ours

process Node as n[1..2] {
  shared localCount: 0..2*Increments = 0  // new, line 722
  shared clock: Map<Node, 0..Increments> = { p: 0 for p in Node }  // new, line 723

  action increment when increments < Increments {
    increments += 1  // ours
    localCount += 1  // increment, line 728
    clock[self] += 1  // increment, line 729
  }
  action merge(other in Node ∖ {self}) bound localCount + other.localCount ≤ 2 * Increments {
    for p in Node { clock[p] := max(clock[p], other.clock[p]) }  // merge, lines 739 to 741
    // merge, line 745. The twin differs here, and nowhere else.
    localCount := if SumsClock then sum(clock[p] for p in Node) else localCount + other.localCount
  }
}

/// `get_value` (line 749) is never more than all have counted together.
invariant CountedOnce cites "Rust分布式系统深度分析 2025版", "分布式计数器": ∀ p ∈ Node: p.localCount ≤ increments
reachable AllKnowAll: ∀ p ∈ Node: p.localCount = Increments

check default { } expect violates CountedOnce
check twin { SumsClock = True } expect holds
