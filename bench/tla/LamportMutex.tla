----------------------------- MODULE LamportMutex -----------------------------
\* The model of ../models/lamport-mutex.spec for TLC. A message is a number: a request is its clock value.
EXTENDS Naturals, Sequences
CONSTANTS N, MaxClock
VARIABLES clock, requests, acknowledged, critical, link
all == <<clock, requests, acknowledged, critical, link>>
Process == 1..N
Acknowledge == 0
Release == MaxClock + 1

Init == /\ clock = [p \in Process |-> 1] /\ requests = [p \in Process |-> [q \in Process |-> 0]]
        /\ acknowledged = [p \in Process |-> {}] /\ critical = {}
        /\ link = [p \in Process |-> [q \in Process |-> <<>>]]

Broadcast(p, message) == link' = [link EXCEPT ![p] = [q \in Process |-> IF q = p THEN <<>> ELSE Append(@[q], message)]]
Beats(p, q) == \/ requests[p][q] = 0
               \/ requests[p][p] < requests[p][q]
               \/ requests[p][p] = requests[p][q] /\ p < q

Ask(p) == /\ requests[p][p] = 0
          /\ requests' = [requests EXCEPT ![p][p] = clock[p]] /\ acknowledged' = [acknowledged EXCEPT ![p] = {p}]
          /\ Broadcast(p, clock[p]) /\ UNCHANGED <<clock, critical>>
\* `= TRUE` makes TLC evaluate the disjunctions as a condition, and not as separate steps.
Enter(p) == /\ p \notin critical /\ acknowledged[p] = Process /\ (\A q \in Process \ {p} : Beats(p, q)) = TRUE
            /\ critical' = critical \cup {p} /\ UNCHANGED <<clock, requests, acknowledged, link>>
Leave(p) == /\ p \in critical /\ critical' = critical \ {p}
            /\ requests' = [requests EXCEPT ![p][p] = 0] /\ acknowledged' = [acknowledged EXCEPT ![p] = {}]
            /\ Broadcast(p, Release) /\ UNCHANGED clock

Receive(p, q) ==
  /\ link[q][p] # <<>>
  /\ LET message == Head(link[q][p])
         rest == [link EXCEPT ![q][p] = Tail(@)]
         latest == IF message > clock[p] THEN message ELSE clock[p]
     IN CASE message = Acknowledge -> /\ acknowledged' = [acknowledged EXCEPT ![p] = @ \cup {q}] /\ link' = rest
                                      /\ UNCHANGED <<clock, requests, critical>>
          [] message = Release -> /\ requests' = [requests EXCEPT ![p][q] = 0] /\ link' = rest
                                  /\ UNCHANGED <<clock, acknowledged, critical>>
          [] OTHER -> /\ latest < MaxClock /\ clock' = [clock EXCEPT ![p] = latest + 1]
                      /\ requests' = [requests EXCEPT ![p][q] = message]
                      /\ link' = [rest EXCEPT ![p][q] = Append(@, Acknowledge)]
                      /\ UNCHANGED <<acknowledged, critical>>

Next == \E p \in Process : Ask(p) \/ Enter(p) \/ Leave(p) \/ \E q \in Process \ {p} : Receive(p, q)
Spec == Init /\ [][Next]_all

Exclusion == \A p, q \in critical : p = q
===============================================================================
