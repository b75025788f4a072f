/// A range that random walks sample. It has too many states for a recorded verdict.
model Tickets
state ticket: 0..5000 = 0
action draw(n in 1..5000) when ticket = 0 { ticket := n }
terminal when ticket > 0
