/// Two-phase commit: a transaction manager learns which resource managers have prepared, and then decides. Translated
/// from TwoPhase.tla, with the same states and transitions.
model TwoPhase
  cites "TwoPhase.tla", "tlaplus/Examples, specifications/transaction_commit"
  cites "Gray & Lamport, TODS 2006", "§3"

// CONSTANT RM = {r1, r2, r3}
param Managers = 3

// These types and the message declarations replace TPTypeOK.
type Vote = Working | Prepared | Committed | Aborted
type Decision = Open | Committed | Aborted  // tmState; Open is "init"

// VARIABLE msgs, the set of all messages ever sent, becomes `network set`, which has the same semantics: receiving a
// message does not remove it, and sending it again has no effect.
message Ready from ResourceManager to TransactionManager  // [type |-> "Prepared", rm |-> rm]
message Commit from TransactionManager to ResourceManager
message Abort from TransactionManager to ResourceManager
network set

process TransactionManager as manager {
  durable decision: Decision = Open  // tmState
  durable prepared: Set<ResourceManager> = {}  // tmPrepared

  // TMRcvPrepared(rm): one step for each Ready message that has been sent
  on Ready from sender when decision = Open { insert sender into prepared }

  // TMCommit. The module has a single message for all receivers, and this model has one per receiver. They are all sent
  // in the same step and never removed, so the states still correspond one to one.
  action commit when decision = Open ∧ prepared = ResourceManager {
    decision := Committed
    broadcast Commit
  }

  // TMAbort
  action abort when decision = Open {
    decision := Aborted
    broadcast Abort
  }
}

process ResourceManager as r[1..Managers] {
  durable vote: Vote = Working  // rmState

  // RMPrepare(rm)
  action prepare when vote = Working {
    vote := Prepared
    send Ready to manager
  }

  // RMChooseToAbort(rm)
  action chooseToAbort when vote = Working { vote := Aborted }

  // RMRcvCommitMsg(rm), RMRcvAbortMsg(rm): no guard, as in the module
  on Commit { vote := Committed }
  on Abort { vote := Aborted }
}

// TLC needs no such condition, because it counts the receipt of a message that changes nothing as a step.
terminal when ∀ r ∈ ResourceManager: r.vote ∈ {Committed, Aborted}

// THEOREM TPSpec => TC!TCSpec: only the invariant of TCommit, TC!TCConsistent, is checked here.
invariant Consistent: ∀ m, n ∈ ResourceManager: ¬(m.vote = Aborted ∧ n.vote = Committed)

check default { } expect holds, states 288, transitions 1146
check one { Managers = 1 } expect holds, states 12
check two { Managers = 2 } expect holds, states 56
check four { Managers = 4 } expect holds, states 1568
check five { Managers = 5 } expect holds, states 8832
check seven { Managers = 7 } expect holds, states 296448, transitions 2744706
check eight { Managers = 8 } expect holds, states 1745408, transitions 18507778
check deep { Managers = 9 } expect holds, states 10340352, transitions 123558402
