/// A counter with merge strategies as written in Systems Analysis, "Distributed counter" (see docs/sources.md). Every increment
/// is already sent to every replica, so merging can only corrupt the value. `IncrementMerge` counts an increment once per
/// replica. `LastWriteWins` takes the value of the last replica in the list, even if an increment has not reached it yet.
///
/// Line numbers refer to that article, which does not define `CounterReplica`. The model treats it as the other
/// counter: it adds what it receives, forwards nothing, and never fails. A merge is atomic.
model CounterStrategiesAsWritten
  cites "分布式系统深度分析", "DistributedCounter::increment, merge"

type Strategy = IncrementMerge | LastWriteWins

param Increments = 2
param strategy: Strategy = IncrementMerge
/// False: the code as written. True: the fixed version, in which a merge does not change the value.
param KeepsValue = False

state increments: 0..Increments = 0  // model only
state merged: Bool = False  // model only: one merge is enough to show the bug

process Node as n[1..2] {
  shared value: 0..2*Increments = 0  // new, line 428
  shared spawned: 0..Increments = 0  // increment, line 440: tasks that have not reached this node yet
  define replica = choose p in Node where p ≠ self

  action increment when increments < Increments {
    increments += 1  // model only
    value += 1  // increment, line 435
    for p in Node where p ≠ self { p.spawned += 1 }  // increment, lines 438 to 440
  }
  action receive when spawned > 0 { spawned -= 1; value += 1 }  // increment, line 441
  action merge when ¬merged {
    merged := True  // model only
    let values = [value, replica.value]  // merge, lines 451 to 456
    // merge, lines 463 and 464
    let result = match strategy { LastWriteWins: last(values), IncrementMerge: sum(v for v in values) }
    // merge, line 468: overwrites the value. Fix: keep it.
    if ¬KeepsValue { value := result }
  }
}

/// `get` (line 447) never exceeds the total number of increments.
invariant CountedOnce cites "分布式系统深度分析", "分布式计数器": ∀ p ∈ Node: p.value ≤ increments
/// Once all increments are delivered, no replica's value is below the total.
invariant NothingLost cites "分布式系统深度分析", "分布式计数器": (∀ p ∈ Node: p.spawned = 0) → ∀ p ∈ Node: p.value ≥ increments
terminal when increments = Increments

check default { } expect violates CountedOnce
check lastWriteWins { strategy = LastWriteWins } expect violates NothingLost
check twin { KeepsValue = True } expect holds
