model Shop
param Max = 3
process Shop as shop {
  durable status: Open | Packed | Sent = Open
  durable paid: Set<1..2> = {}
  durable shipped: Set<1..2> = {}
  durable balance: 0..Max = 0
  durable audited: Bool = False
  action pack when status = Open { status := Packed }
  action post when status = Packed { status := Sent }
  action pay(id in 1..2) { paid := paid ∪ {id} }
  action ship(id in 1..2) when id in paid { shipped := shipped ∪ {id} }
  action deposit(amount in 1..2) bound balance + amount <= Max { balance += amount }
  action withdraw(amount in 1..2) when amount <= balance { balance -= amount }
  action audit { audited := True }
  action look { balance := balance }
}
