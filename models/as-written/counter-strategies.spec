/// A counter with strategies for merging as the document sketches it. Each increment goes to every replica already, so that a merge
/// can only do harm: `IncrementMerge` counts it once for each replica, and `LastWriteWins` takes the value of the last replica in the
/// list, also if an increment has not arrived there yet.
///
/// The comments name the line of the document that a statement stands for. `CounterReplica` is not in the document: here it is the
/// other counter, which adds what it is sent, passes nothing on, and never fails. Nothing comes between the lines of a merge.
model CounterStrategiesAsWritten
  cites "分布式系统深度分析", "DistributedCounter::increment, merge"

type Strategy = IncrementMerge | LastWriteWins

param Increments = 2
param strategy: Strategy = IncrementMerge
/// False: as it is written. True: the twin, in which a merge leaves the value alone.
param KeepsValue = False

state increments: 0..Increments = 0  // ours
state merged: Bool = False  // ours: one merge is enough

process Node as n[1..2] {
  shared value: 0..2*Increments = 0  // new, line 428
  shared spawned: 0..Increments = 0  // increment, line 440: tasks that have not reached this node yet
  define replica = choose p in Node where p ≠ self

  action increment when increments < Increments {
    increments += 1  // ours
    value += 1  // increment, line 435
    for p in Node where p ≠ self { p.spawned += 1 }  // increment, lines 438 to 440
  }
  action receive when spawned > 0 { spawned -= 1; value += 1 }  // increment, line 441
  action merge when ¬merged {
    merged := True  // ours
    let values = [value, replica.value]  // merge, lines 451 to 456
    // merge, lines 463 and 464
    let result = match strategy { LastWriteWins: last(values), IncrementMerge: sum(v for v in values) }
    // merge, line 468. The twin differs here, and nowhere else.
    if ¬KeepsValue { value := result }
  }
}

/// `get` (line 447) is never more than all have counted together …
invariant CountedOnce cites "分布式系统深度分析", "分布式计数器": ∀ p ∈ Node: p.value ≤ increments
/// … and no less, once everything has arrived.
invariant NothingLost cites "分布式系统深度分析", "分布式计数器": (∀ p ∈ Node: p.spawned = 0) → ∀ p ∈ Node: p.value ≥ increments
terminal when increments = Increments

check default { } expect violates CountedOnce
check lastWriteWins { strategy = LastWriteWins } expect violates NothingLost
check twin { KeepsValue = True } expect holds
