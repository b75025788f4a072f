// lockstep-ignore bounded-progress: once the nodes have terminated, no step adds a message, so the constraint cuts none
use "../from-tla/async-termination-detection.spec"

/// A proof that termination is detected, for any number of nodes and any limit on their pending messages.
///
/// It needs no lemma and no rank. Once all nodes are passive and no message is pending, no node can act, so `detect` stays
/// enabled, and fairness makes it happen. Until then, some node can terminate or receive, so there is no deadlock.
model AsyncTerminationDetectionProgress from AsyncTerminationDetection
  cites "AsyncTerminationDetection.tla", "tlaplus/Examples, specifications/ewd998"

// With a negative limit, even the initial states are outside the model's constraint.
assume MostPending ≥ 0

proof default { } proves Live, deadlock

check default { N = 3 } expect holds
