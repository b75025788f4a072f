/// A distributed transaction as written in Day 49, "Implementation example" (see docs/sources.md). Each operation is awaited
/// with `?`, and so is `should_commit`. An error therefore returns before the commit or the rollback. The error does not carry
/// the transaction's id, so the caller cannot roll it back either, and it stays open with its writes pending.
///
/// Line numbers refer to that article. Each `.await` ends a step. The source omits the transaction manager. The model assumes
/// that beginning, committing and rolling back succeed, and that the manager does not time out an open transaction.
model ExecuteTransaction
  cites "Day 49: 高级分布式系统语义分析", "execute_distributed_transaction"

param Operations = 2
/// False: the code as written. True: the fixed version, which rolls back after an error.
param RollsBack = False

type Operation = 1..Operations

state status: NotBegun | Open | Committed | RolledBack = NotBegun
/// The operations whose writes wait for the transaction's outcome.
state pending: Set<Operation> = {}
state applied: Set<Operation> = {}

process Manager as manager {
  volatile next: 1..Operations+1 = 1  // the loop variable

  task executeTransaction {
    step begin {
      status := Open  // execute_distributed_transaction, line 182
    }
    step execute {
      pick works in Bool  // execute_operation, line 187: Ok or Err
      if ¬works { goto fail }  // execute_distributed_transaction, line 187
      insert next into pending  // execute_operation, line 319
      next += 1  // execute_distributed_transaction, line 186: for each operation
      if next ≤ Operations { goto execute }  // execute_distributed_transaction, line 186
    }
    step decide {
      pick works in Bool  // should_commit, lines 332 and 338: Ok or Err
      pick canCommit in Bool  // should_commit, lines 335 and 339
      if ¬works { goto fail }  // execute_distributed_transaction, line 192
      if ¬canCommit { goto rollBack }  // execute_distributed_transaction, line 195
    }
    step commit {
      status := Committed  // execute_distributed_transaction, line 193
      applied := pending  // commit_transaction, line 450
      pending := {}  // commit_transaction, line 450
      goto done  // execute_distributed_transaction, line 194
    }
    step fail {
      // execute_distributed_transaction, lines 187 and 192: `?` returns the error. Fix: roll back first.
      if ¬RollsBack { goto done }
    }
    step rollBack {
      status := RolledBack  // execute_distributed_transaction, line 196
      pending := {}  // rollback_transaction, line 454
    }
  }
}

/// When the call returns, the transaction has been committed or rolled back.
invariant NothingLeftOpen: manager at done → status ≠ Open ∧ pending = {}
/// A transaction applies all its operations or none. This holds as written, because an open transaction applies nothing.
invariant AllOrNothing: applied = {} ∨ applied = Operation
reachable Commits: status = Committed
reachable IsRolledBack: status = RolledBack
terminal when manager at done

check default { } expect violates NothingLeftOpen
check atomic { } checks AllOrNothing expect holds
check twin { RollsBack = True } expect holds
