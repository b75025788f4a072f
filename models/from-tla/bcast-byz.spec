/// One round of reliable broadcast with Byzantine processes (Srikanth and Toueg): a process echoes after N - 2T echoes
/// and accepts after N - T. Translated from bcastByz.tla, with the same states and transitions.
///
/// Lockstep has built-in Byzantine faults, but this model follows the
/// module and keeps the set of faulty processes in ordinary variables.
model bcastByz
  cites "bcastByz.tla", "tlaplus/Examples, specifications/bcastByz"
  cites "Srikanth & Toueg, Distributed Computing 2(2), 1987", "Fig. 7"

// CONSTANTS N, T, F with ASSUME NTF
param N = 4
param T = 1
param F = 1
assume N > 3 * T ∧ T ≥ F ∧ F ≥ 0

// False gives SpecNoBcast, which starts from InitNoBcast: no process has received INIT
param Broadcast = True

// V0: INIT not received; V1: INIT received; SE: echo sent; AC: accepted. These types replace TypeOK.
type Place = V0 | V1 | SE | AC

// Corr is any N - F of the processes, and Faulty is the rest. Both are constant.
state honest: Set<Process> in { S for S in subsets(Process) where len(S) = N - F }
state faulty: Set<Process> = Process ∖ honest

// `sent`: the correct processes that have sent their echo. The module stores pairs <<p, "ECHO">>, but "ECHO" is the
// only message, so the sender is enough. A faulty process may echo at any time, so ByzMsgs is simply `faulty`.
state echoed: Set<Process> = {}

process Process as p[1..N] {
  shared place: Place in if Broadcast then {V0, V1} else {V0}  // pc
  shared received: Set<Process> = {}  // rcvd

  // Step(self) receives any set of echoes (ReceiveFromAnySender) and then takes one of four branches. `\E newMessages`
  // becomes a `pick`, and each branch becomes an action. In TLA+ a disjunct may constrain rcvd' before it is chosen.
  // Here a `require` after the assignment does the same: the step exists only if the condition holds.

  // UponV1(self)
  action echo when self ∈ honest ∧ place = V1 {
    pick fresh in subsets(echoed ∪ faulty)
    received := received ∪ fresh
    place := SE
    insert self into echoed
  }

  // UponNonFaulty(self)
  action join when self ∈ honest ∧ place ∈ {V0, V1} {
    pick fresh in subsets(echoed ∪ faulty)
    received := received ∪ fresh
    require len(received) ≥ N - 2 * T ∧ len(received) < N - T
    place := SE
    insert self into echoed
  }

  // UponAcceptNotSentBefore(self)
  action acceptAndEcho when self ∈ honest ∧ place ∈ {V0, V1} {
    pick fresh in subsets(echoed ∪ faulty)
    received := received ∪ fresh
    require len(received) ≥ N - T
    place := AC
    insert self into echoed
  }

  // UponAcceptSentBefore(self)
  action accept when self ∈ honest ∧ place = SE {
    pick fresh in subsets(echoed ∪ faulty)
    received := received ∪ fresh
    require len(received) ≥ N - T
    place := AC
  }
}

// UNCHANGED vars, the last disjunct of Next. TLC counts this self-loop, and it means that no state is a deadlock.
action stutter { }

// The parts of FCConstraints that the types do not already enforce
invariant Faults:
  ∧ honest ∪ faulty = Process
  ∧ faulty = Process ∖ honest
  ∧ len(honest) ≥ N - T
  ∧ len(faulty) ≤ T

// Unforg: if no process received INIT, no correct process accepts. CorrLtl and RelayLtl are omitted, because they need
// fairness for steps that receive only from correct senders, and those are not separate actions.
invariant Unforgeability: Broadcast ∨ ∀ p ∈ honest: p.place ≠ AC

check default { } expect holds, states 14424, transitions 227344
check noBroadcast { N = 10, T = 3, F = 2, Broadcast = False } expect holds, states 45, transitions 90
check silent { Broadcast = False } expect holds, states 4, transitions 8
