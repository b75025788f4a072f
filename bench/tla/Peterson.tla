------------------------------- MODULE Peterson -------------------------------
\* The model of ../models/peterson.spec for TLC, with the same steps.
EXTENDS Naturals
CONSTANT N
VARIABLES pc, level, round, last
all == <<pc, level, round, last>>
Process == 1..N

Init == /\ pc = [p \in Process |-> "raise"] /\ level = [p \in Process |-> 0]
        /\ round = [p \in Process |-> 1] /\ last = [r \in 1..N-1 |-> 1]

Goto(p, label) == pc' = [pc EXCEPT ![p] = label]

Raise(p) == /\ pc[p] = "raise" /\ Goto(p, "yield")
            /\ level' = [level EXCEPT ![p] = round[p]] /\ UNCHANGED <<round, last>>
Yield(p) == /\ pc[p] = "yield" /\ Goto(p, "wait")
            /\ last' = [last EXCEPT ![round[p]] = p] /\ UNCHANGED <<level, round>>
\* `= TRUE` makes TLC evaluate the disjunctions as a condition, and not as separate steps.
Wait(p) == /\ pc[p] = "wait"
           /\ (last[round[p]] # p \/ \A q \in Process : q = p \/ level[q] < round[p]) = TRUE
           /\ IF round[p] < N - 1 THEN Goto(p, "raise") /\ round' = [round EXCEPT ![p] = @ + 1]
                                  ELSE Goto(p, "critical") /\ UNCHANGED round
           /\ UNCHANGED <<level, last>>
Critical(p) == /\ pc[p] = "critical" /\ Goto(p, "raise")
               /\ level' = [level EXCEPT ![p] = 0] /\ round' = [round EXCEPT ![p] = 1] /\ UNCHANGED last

Next == \E p \in Process : Raise(p) \/ Yield(p) \/ Wait(p) \/ Critical(p)
Spec == Init /\ [][Next]_all

Exclusion == \A p \in Process : pc[p] = "critical" => \A q \in Process : pc[q] = "critical" => p = q
===============================================================================
