model Accounts

param Count = 2
param MaxBalance = 4
type Id = 1..Count
type Amount = 1..2

process Bank as bank {
  durable active: Set<Id> = {}
  durable balance: Map<Id, 0..MaxBalance> = { id: 0 for id in Id }

  action open(id in Id) when id not in active { insert id into active }
  action close(id in active) when balance[id] = 0 { remove id from active }
  action deposit(id in active, amount in Amount) bound balance[id] + amount <= MaxBalance { balance[id] += amount }
  action withdraw(id in active, amount in 1..balance[id]) { balance[id] -= amount }
  action transfer(id in active, payee in active, amount in Amount)
      when id != payee and amount <= balance[id]
      bound balance[payee] + amount <= MaxBalance {
    balance[id] -= amount
    balance[payee] += amount
  }
}

invariant ClosedIsEmpty: forall id in Id: id in bank.active or bank.balance[id] = 0
