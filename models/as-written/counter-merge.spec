/// A counter with a vector clock as written in Rust Analysis, "Distributed type system" (see docs/sources.md). `merge`
/// takes the maximum of the clocks but adds the counts, so increments that were already merged are counted again.
///
/// Line numbers refer to that article. The code has no `.await`,
/// so each call is one step. The model never calls `decrement`.
model CounterMergeAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedCounter::increment, merge"

param Increments = 2
/// False: the code as written. True: the fixed version, which sums the clock. Supporting decrements would need a second vector.
param SumsClock = False

state increments: 0..Increments = 0  // model only

process Node as n[1..2] {
  shared localCount: 0..2*Increments = 0  // new, line 722
  shared clock: Map<Node, 0..Increments> = { p: 0 for p in Node }  // new, line 723

  action increment when increments < Increments {
    increments += 1  // model only
    localCount += 1  // increment, line 728
    clock[self] += 1  // increment, line 729
  }
  action merge(other in Node ∖ {self}) bound localCount + other.localCount ≤ 2 * Increments {
    for p in Node { clock[p] := max(clock[p], other.clock[p]) }  // merge, lines 739 to 741
    // merge, line 745: adds the two counts. Fix: derive the count from the clock.
    localCount := if SumsClock then sum(clock[p] for p in Node) else localCount + other.localCount
  }
}

/// `get_value` (line 749) never exceeds the total number of increments.
invariant CountedOnce cites "Rust分布式系统深度分析 2025版", "分布式计数器": ∀ p ∈ Node: p.localCount ≤ increments
reachable AllKnowAll: ∀ p ∈ Node: p.localCount = Increments

check default { } expect violates CountedOnce
check twin { SumsClock = True } expect holds
