model Order
state charged: Bool = False
state paid: Bool = False
action charge when ¬charged { charged := True }
action record when charged ∧ ¬paid { paid := True }
terminal when paid
