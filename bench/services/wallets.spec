/// A running balance, which each line logs.
model Wallets
param MaxCents = 3
state balance: 0..MaxCents = 0
state isClosed: Bool = False
action deposit(cents in 1..MaxCents) when not isClosed bound balance + cents <= MaxCents { balance += cents }
action withdraw(cents in 1..MaxCents) when cents <= balance { balance -= cents }
action close when not isClosed and balance = 0 { isClosed := True }
invariant ClosedIsEmpty: isClosed => balance = 0
terminal when isClosed
