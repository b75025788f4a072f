use "../multi-paxos.spec"

/// Multi-Paxos (`multi-paxos.spec`) with acceptors that keep their promise only in memory. Lamport (2001, §2.2)
/// requires an acceptor to remember, across crashes, the highest-numbered prepare request that it has responded to. An
/// acceptor that forgets it can accept a proposal that it promised to reject, and two values are chosen for one slot.
model MultiPaxosForgottenPromise from MultiPaxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.2, §3"

process Acceptor {
  /// The bug: the highest promised number is not on stable storage.
  replace volatile promised: Number = 0
}

/// a2 promises p2 to reject proposals below 2, restarts, and then accepts p1's proposal 1 without p2's knowledge.
run forgetsItsPromise {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  deliver Promise from a2 to p1
  p1.lead; p1.propose
  p2.prepare
  deliver Prepare from p2 to a2
  deliver Prepare from p2 to a3
  deliver Promise from a2 to p2
  deliver Promise from a3 to p2
  p2.lead
  restart a2
  deliver Accept { number: 1 } from p1 to a1
  deliver Accept { number: 1 } from p1 to a2
  expect chosen(1, 1, Do(c1))
  p2.propose
  deliver Accept { number: 2 } from p2 to a2
  deliver Accept { number: 2 } from p2 to a3
  expect chosen(2, 1, Do(c2))
}

check default { restart.total = 1 } expect violates Agreement
