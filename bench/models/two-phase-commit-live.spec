/// Benchmark: two-phase commit with fairness and liveness properties.
model TwoPhaseCommitLive
  cites "TwoPhase.tla", "tlaplus/Examples"

param Managers: 1..12 = 8

type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted

message Ready from ResourceManager to Coordinator
message Commit from Coordinator to ResourceManager
message Abort from Coordinator to ResourceManager
network set

process Coordinator as coordinator {
  durable decision: Decision = Open
  durable prepared: Set<ResourceManager> = {}

  on Ready from manager when decision = Open { insert manager into prepared }
  action commit when decision = Open ∧ prepared = ResourceManager { decision := Committed; broadcast Commit }
  action abort when decision = Open { decision := Aborted; broadcast Abort }
}

process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working

  action prepare when vote = Working { vote := Prepared; send Ready to coordinator }
  action chooseToAbort when vote = Working { vote := Aborted }
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}

invariant Consistent: ∀ a, b ∈ ResourceManager: ¬(a.vote = Aborted ∧ b.vote = Committed)
terminal when ∀ r ∈ ResourceManager: r.vote ∈ {Committed, Aborted}


fair weak Coordinator, ResourceManager
property Decides: coordinator.decision = Open ⇝ coordinator.decision ≠ Open
property EachVotes: ∀ m ∈ ResourceManager: m.vote = Working ⇝ m.vote ≠ Working

check default { } expect holds, states 1745408, transitions 18507778
check nine { Managers = 9 } expect holds, states 10340352, transitions 123558402
