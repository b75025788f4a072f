/// Objects with what the package's do not have: ranges that are left, `require`, `match`, loops, records, sets.
theory Others
type Value
type Count = Int
type Order = Deposit(amount: 1..2) | Withdraw(amount: 1..2) | Freeze

object Bank {
  state account: { balance: 0..3, frozen: Bool } = { balance: 1, frozen: False }
  op book(orders: Seq<Order, 2>): 0..3 {
    for order in orders {
      match order {
        Deposit(amount) { account.balance += amount }
        Withdraw(amount) { if account.frozen { return 0 }; account.balance -= amount }
        Freeze { account.frozen := True }
      }
    }
    return account.balance
  }
  op thaw() { require account.frozen; account.frozen := False }
}

object Members {
  state all: Set<Value> = {}
  op enter(who: Value): Bool { let isNew = who ∉ all; insert who into all; return isNew }
  op exit(who: Value) { remove who from all }
  op list(): Set<Value> { return all }
}

object Semaphore {
  state free: Count = 1
  op signal() { free += 1 }
  op wait() { require free ≠ 0; free -= 1 }
  op drain(): Count { let before = free; free := 0; return before }
  op isDrained(): Bool { return free = 0 }
}
