use "../failure-detector.spec"

/// A proof that the failure detector is complete, for any number of nodes and any timeouts, and with any crashes,
/// restarts, loss and partitions. Duplication must stop, since it could keep an old heartbeat arriving forever.
///
/// Suppose that q stays down and p stays up. Then q sends no more heartbeats, so p hears it for a last time. From then
/// on, each beat of p counts towards the timeout, and nothing clears the suspicion that follows.
model FailureDetectorProgress from FailureDetector
  cites "Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 1996", "§9.1"

/// The maximum number of duplicates.
param Duplicates = 1

process Node {
  /// The epoch stops at its maximum, so that a node can restart any number of times. Up to `Crashes`, nothing changes.
  replace on restart { epoch := min(epoch + 1, Crashes) }

  /// The same procedure without its loop, which a proof cannot encode exactly.
  replace procedure pulse() {
    broadcast Heartbeat { epoch }
    suspects := suspects ∪ { q for q in Node where q ≠ self ∧ silence[q] ≥ timeout[q] }
    silence := { q: if q ≠ self ∧ silence[q] < timeout[q] then silence[q] + 1 else silence[q] for q in Node }
    unheard := unheard ∪ { l for l in Link where l.0 = self ∧ l.1 ≠ self }
  }
}

/// The number of heartbeats of each epoch that are on their way from q to p.
define heartbeats(q: Node, p: Node) = { e: copies(Heartbeat { epoch: e } from q to p) for e in Epoch }

proof default { crash.total = any, partition.total = any, duplication.total = Duplicates }
  proves StrongCompleteness decreases heartbeats(q, p), Longest - p.silence[q]

check default { } checks StrongCompleteness expect holds
