/// The abstract specification of transaction commit, which atomic commitment protocols refine. There are no messages:
/// each resource manager sees the state of all the others. The actions and their guards are those of TCommit.tla.
model TCommit
  cites "Gray & Lamport, TODS 2006", "§2"
  cites "TCommit.tla", "tlaplus/Examples, specifications/transaction_commit"

param Managers = 3

type Vote = Working | Prepared | Committed | Aborted

process ResourceManager as r[1..Managers] {
  shared vote: Vote = Working

  action prepare when vote = Working { vote := Prepared }
  action commit when vote = Prepared ∧ canCommit { vote := Committed }
  action abort when vote ∈ {Working, Prepared} ∧ notCommitted { vote := Aborted }
}

/// A resource manager may commit only once all are prepared.
define canCommit = ∀ m ∈ ResourceManager: m.vote ∈ {Prepared, Committed}
/// A resource manager may abort only if none has committed.
define notCommitted = ∀ m ∈ ResourceManager: m.vote ≠ Committed

/// Every resource manager eventually decides.
fair weak ResourceManager

invariant Consistent: ∀ m, n ∈ ResourceManager: ¬(m.vote = Aborted ∧ n.vote = Committed)
property Decided: ∀ m ∈ ResourceManager: ◇ (m.vote ∈ {Committed, Aborted})

reachable EveryoneCommits: ∀ m ∈ ResourceManager: m.vote = Committed
reachable EveryoneAborts: ∀ m ∈ ResourceManager: m.vote = Aborted

/// The system may stop once all resource managers have decided.
terminal when ∀ m ∈ ResourceManager: m.vote ∈ {Committed, Aborted}

check default { } expect holds, states 34, transitions 94
check seven { Managers = 7 } expect holds, states 2314
