------------------------------ MODULE MessageSet ------------------------------
\* The model of ../models/message-set.spec for TLC, with the same names.
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Acc, Val, B, None
VARIABLES msgs, maxBal, vBal, vVal
all == <<msgs, maxBal, vBal, vVal>>
Quorums == {q \in SUBSET Acc : 2 * Cardinality(q) > Cardinality(Acc)}
Renamings == Permutations(Acc) \cup Permutations(Val)

Msg(k, b, a, mb, v) == [kind |-> k, bal |-> b, acc |-> a, mbal |-> mb, val |-> v]
Send(m) == msgs' = msgs \cup {m}

Init == /\ msgs = {}
        /\ maxBal = [a \in Acc |-> 0]
        /\ vBal = [a \in Acc |-> 0]
        /\ vVal = [a \in Acc |-> None]

P1a(b) == Send(Msg("P1a", b, None, 0, None)) /\ UNCHANGED <<maxBal, vBal, vVal>>
P1b(a, m) == /\ m.kind = "P1a" /\ m.bal > maxBal[a]
             /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
             /\ Send(Msg("P1b", m.bal, a, vBal[a], vVal[a]))
             /\ UNCHANGED <<vBal, vVal>>
IsSafe(b, v) == \E q \in Quorums :
                  LET got == {m \in msgs : m.kind = "P1b" /\ m.bal = b /\ m.acc \in q}
                  IN /\ \A a \in q : \E m \in got : m.acc = a
                     /\ \/ \A m \in got : m.mbal = 0
                        \/ \E m \in got : m.val = v /\ \A o \in got : m.mbal >= o.mbal
\* The comparison with TRUE keeps TLC from generating one successor for each witness.
P2a(b, v) == /\ ~(\E m \in msgs : m.kind = "P2a" /\ m.bal = b)
             /\ IsSafe(b, v) = TRUE
             /\ Send(Msg("P2a", b, None, 0, v))
             /\ UNCHANGED <<maxBal, vBal, vVal>>
P2b(a, m) == /\ m.kind = "P2a" /\ m.bal >= maxBal[a]
             /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
             /\ vBal' = [vBal EXCEPT ![a] = m.bal]
             /\ vVal' = [vVal EXCEPT ![a] = m.val]
             /\ Send(Msg("P2b", m.bal, a, 0, m.val))

Next == \/ \E b \in 1..B : P1a(b) \/ \E v \in Val : P2a(b, v)
        \/ \E a \in Acc, m \in msgs : P1b(a, m) \/ P2b(a, m)
Spec == Init /\ [][Next]_all

Chosen == {v \in Val : \E b \in 1..B, q \in Quorums : \A a \in q : Msg("P2b", b, a, 0, v) \in msgs}
Agreement == Cardinality(Chosen) <= 1
===============================================================================
