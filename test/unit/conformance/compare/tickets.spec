/// Draws fresh values that no variable records.
model Tickets
param Tickets = 2
type Ticket = symmetric t[1..Tickets]
process Office as office { action issue { pick ticket in fresh(Ticket) } }
