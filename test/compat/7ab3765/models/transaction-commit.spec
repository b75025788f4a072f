/// Transaction commit as a problem, before anybody exchanges a message: every manager sees the votes of all others. What
/// protocols of atomic commitment refine. Actions and their guards are those of TCommit.tla.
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

/// Nobody commits before all are prepared.
define canCommit = ∀ m ∈ ResourceManager: m.vote ∈ {Prepared, Committed}
/// Nobody aborts after anybody has committed.
define notCommitted = ∀ m ∈ ResourceManager: m.vote ≠ Committed

/// Every manager decides at last.
fair weak ResourceManager

invariant Consistent: ∀ m, n ∈ ResourceManager: ¬(m.vote = Aborted ∧ n.vote = Committed)
property Decided: ∀ m ∈ ResourceManager: ◇ (m.vote ∈ {Committed, Aborted})

reachable EveryoneCommits: ∀ m ∈ ResourceManager: m.vote = Committed
reachable EveryoneAborts: ∀ m ∈ ResourceManager: m.vote = Aborted

/// All have decided, and that is the end.
terminal when ∀ m ∈ ResourceManager: m.vote ∈ {Committed, Aborted}

check default { } expect holds, states 34, transitions 94
check seven { Managers = 7 } expect holds, states 2314
