/// Wrongly assumes that a coordinator never aborts once it has a vote, so the bundled code does not conform.
model TwoPhase
param Managers = 1
type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted
message Ready from ResourceManager to Coordinator
message Commit from Coordinator to ResourceManager
message Abort from Coordinator to ResourceManager
network set

process Coordinator as coordinator {
  durable committed: Bool = False
  volatile decision: Decision = if committed then Committed else Open
  volatile prepared: Set<ResourceManager> = {}
  on Ready from manager when decision = Open { insert manager into prepared }
  action commit when decision = Open ∧ prepared = ResourceManager {
    committed := True
    decision := Committed
    broadcast Commit
  }
  action abort when decision = Open ∧ prepared = {} {
    decision := Aborted
    broadcast Abort
  }
}

process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working
  action prepare when vote = Working {
    vote := Prepared
    send Ready to coordinator
  }
  action chooseToAbort when vote = Working { vote := Aborted }
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}
terminal when True
