/// The abstract specification of transaction commit: each resource manager sees all the others, prepares, and then
/// commits or aborts. Translated from TCommit.tla, with the same states and transitions.
model TCommit
  cites "TCommit.tla", "tlaplus/Examples, specifications/transaction_commit"
  cites "Gray & Lamport, TODS 2006", "§2"

// CONSTANT RM = {r1, r2, r3}. TLA+ sets this in a configuration file; here it is a process type with a size parameter.
param Managers = 3

// This type replaces TCTypeOK, because no other value can be stored.
type Vote = Working | Prepared | Committed | Aborted

// VARIABLE rmState, a function from managers to states, becomes a field of each manager. It is `shared` because the
// guards read the state of the other managers.
process ResourceManager as r[1..Managers] {
  shared vote: Vote = Working

  // Prepare(rm)
  action prepare when vote = Working { vote := Prepared }

  // Decide(rm), first disjunct. A TLA+ disjunction is a choice between steps, so each disjunct becomes an action.
  action commit when vote = Prepared ∧ canCommit { vote := Committed }

  // Decide(rm), second disjunct
  action abort when vote ∈ {Working, Prepared} ∧ notCommitted { vote := Aborted }
}

define canCommit = ∀ m ∈ ResourceManager: m.vote ∈ {Prepared, Committed}
define notCommitted = ∀ m ∈ ResourceManager: m.vote ≠ Committed

// TCConsistent
invariant Consistent: ∀ m, n ∈ ResourceManager: ¬(m.vote = Aborted ∧ n.vote = Committed)

// CHECK_DEADLOCK FALSE: the system stops once all managers have decided.
terminal when True

check default { } expect holds, states 34, transitions 94
check seven { Managers = 7 } expect holds, states 2314
