/// Benchmark: Peterson's filter lock for N processes. Each step is a single read or write, except `wait`, which reads
/// all other levels atomically. bench/spin/peterson.pml has the same steps.
model PetersonFilter
  cites "G. L. Peterson, Myths About the Mutual Exclusion Problem, IPL 1981", "the solution for n processes"

param N: 2..6 = 4
type Level = 0..N-1
type Round = 1..N-1

process Process as p[1..N] ordered {
  shared level: Level = 0  // the level that this process is trying to enter
  volatile at_: Round = 1  // the current round

  task lock {
    step raise { level := at_ }
    step yield { last[at_] := self }
    step wait when (∀ q ∈ Process: q = self ∨ q.level < at_) ∨ last[at_] ≠ self {
      if at_ < N - 1 { at_ += 1; goto raise }
    }
    step critical { level := 0; at_ := 1; goto raise }
  }
}
state last: Map<Round, Process> = { r: p1 for r in Round }  // the last process to enter each round

invariant Exclusion: ∀ p, q ∈ Process: p at critical ∧ q at critical → p = q
reachable Entered: ∃ p ∈ Process: p at critical

check default { } expect holds
check three { N = 3 } expect holds
