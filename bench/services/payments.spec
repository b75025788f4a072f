/// Partial refunds, whose sum no line logs.
model Payments
param MaxCents = 3
type Status = New | Authorized | Captured
state status: Status = New
state amount: 0..MaxCents = 0
state refunded: 0..MaxCents = 0
action authorize(cents in 1..MaxCents) when status = New { status := Authorized; amount := cents }
action capture when status = Authorized { status := Captured }
action refund(cents in 1..MaxCents) when status = Captured and refunded + cents <= amount { refunded += cents }
invariant NoExcessRefund: refunded <= amount
terminal when status = Captured
