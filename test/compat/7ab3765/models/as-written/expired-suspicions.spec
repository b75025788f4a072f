use "../../spec/failure-detection.spec"

/// A failure detector as the document sketches it. `cleanup_expired_suspicions` drops a suspicion because it is old, not because the
/// node was heard of: a node that is down for good is trusted again and again.
///
/// The comments name the line of the document that a statement stands for. The sketch has no `.await`: each call is one step. It does
/// not say who calls. Here a node is suspected whenever it is down and trusted, and never by mistake, so that a heartbeat (line 793)
/// has nothing to remove. A caller that renewed each suspicion before it expires would hide the flaw, and leave nothing to clean up.
model ExpiredSuspicionsAsWritten
  cites "Rust分布式系统深度分析 2025版", "FailureDetector::suspect_node, cleanup_expired_suspicions"

param SuspicionTimeout = 1
/// False: as it is written. True: the twin, in which age alone ends no suspicion.
param Keeps = False

process Node as n[1..2] {
  volatile timer suspicion: 0..SuspicionTimeout  // new, line 786: the other node's entry in `suspected_nodes`
  define other = choose p in Node where p ≠ self
  define isSuspected = suspicion ≠ None  // is_suspected, line 801

  action suspect when ¬up(other) ∧ ¬isSuspected { start suspicion }  // suspect_node, line 797
  action cleanUp when expired(suspicion) {
    // cleanup_expired_suspicions, lines 806 and 807. The twin differs here, and nowhere else.
    if ¬Keeps { stop suspicion }
  }
}

fault crash { total: 1, restart: False }
fair weak Node.suspect

satisfies FailureDetection with {
  Process = Node,
  crashed = Node ∖ up(Node),
  suspects = { p: if p.isSuspected then {p.other} else {} for p in Node }
}
terminal when True

check default { } expect violates StrongCompleteness
check twin { Keeps = True } expect holds
