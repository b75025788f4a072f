use "failure-detector.spec"
use "../spec/failure-detection.spec"
use "../spec/timing.spec"

/// `failure-detector.spec` under partial synchrony. After a global stabilization time that the nodes cannot observe, each node beats
/// at least every Phi ticks and a heartbeat arrives within Delta ticks. The algorithm is unchanged; only its timing is restricted.
///
/// A node then beats at most Phi + Delta + 1 times between two heartbeats from a peer. If the timeout can grow to that value,
/// the detector is eventually perfect (◇P). If it starts at that value and the bounds always hold, the detector is perfect (P).
model TimedFailureDetector from FailureDetector
  cites "分布式架构理论", "§2.1"
  cites "Dwork, Lynch & Stockmeyer, Consensus in the Presence of Partial Synchrony, JACM 1988", "§2"

param Phi = 1
param Delta = 1
param Synchronous = False
replace param Longest = Phi + Delta + 1
replace param Recovers = False
assume InFlight = 1

/// Whether the global stabilization time has passed.
state stable: Bool = Synchronous
/// Ticks since each node's last beat, and the age of the heartbeat on each link. Both saturate at one above the bound.
state rested: Map<Node, 0..Phi+1> = { p: 0 for p in Node }
state age: Map<Link, 0..Delta+1> = { l: 0 for l in Link }
replace state unheard: Set<Link> = {}

define awaited = { l for l in unheard where up(l.1) }

action stabilize when ¬Synchronous ∧ ¬stable { stable := True }
action elapse when stable → (∀ p ∈ up(Node): rested[p] < Phi) ∧ (∀ l ∈ awaited: age[l] < Delta) {
  rested := { p: if up(p) then min(rested[p], Phi) + 1 else 0 for p in Node }
  age := { l: if l ∈ awaited then min(age[l], Delta) + 1 else 0 for l in Link }
}
fair weak stabilize, elapse

process Node {
  replace action beat when rested[self] > 0 { rested[self] := 0; pulse() }
  replace on Heartbeat from peer { age[(peer, self)] := 0; hear(peer, msg.epoch) }
}
remove fault loss because "a heartbeat can be lost only while an earlier one is still in flight"

replace satisfies FailureDetection with {
  Process = Node,
  crashed = Node ∖ up(Node),
  suspects = { p: p.suspects for p in Node }
}

satisfies Synchrony with {
  Link = Link,
  Node = Node,
  overdue = { l for l in awaited where age[l] > Delta },
  behind = { p for p in up(Node) where rested[p] > Phi }
}

check default { } checks StrongCompleteness, EventualAccuracy, EventualWeakAccuracy, deadlock expect holds
check perfect { Synchronous = True, Phi = 2, Timeout = 4 }
  checks StrongAccuracy, StrongCompleteness, EventualAccuracy, EventualWeakAccuracy, ArrivesInTime, StepsInTime
  expect holds
check impatient { Synchronous = True, Phi = 2, Timeout = 3 } expect violates StrongAccuracy
/// A fixed timeout that is one beat too short.
check fixed { Timeout = 2, Longest = 2, Crashes = 0 } checks EventualAccuracy expect violates EventualAccuracy
check recovers { Synchronous = True, Recovers = True } checks EventualAccuracy, SeenBack expect holds
check three { Nodes = 3, Synchronous = True, Timeout = 3, Crashes = 0 } checks StrongAccuracy expect holds
check late { } checks ArrivesInTime expect violates ArrivesInTime
check deep { Phi = 3, Delta = 2, Recovers = True } checks StrongCompleteness, EventualAccuracy expect holds
