use "../../spec/failure-detection.spec"

/// A failure detector as written in Rust Analysis, "Fault tolerance" (see docs/sources.md). `cleanup_expired_suspicions` drops
/// a suspicion because of its age, not because the node responded, so a permanently crashed node is repeatedly trusted again.
///
/// Line numbers refer to that article. The code has no `.await`, so each call is one step. The source shows no caller. The model
/// suspects a node whenever it is down and not yet suspected, and never wrongly, so a heartbeat (line 793) has nothing to clear.
/// A caller that renewed every suspicion before it expired would hide the bug, but would also make the cleanup pointless.
model ExpiredSuspicionsAsWritten
  cites "Rust分布式系统深度分析 2025版", "FailureDetector::suspect_node, cleanup_expired_suspicions"

param SuspicionTimeout = 1
/// False: the code as written. True: the fixed version, in which suspicions do not expire.
param Keeps = False

process Node as n[1..2] {
  volatile timer suspicion: 0..SuspicionTimeout  // new, line 786: the other node's entry in `suspected_nodes`
  define other = choose p in Node where p ≠ self
  define isSuspected = suspicion ≠ None  // is_suspected, line 801

  action suspect when ¬up(other) ∧ ¬isSuspected { start suspicion }  // suspect_node, line 797
  action cleanUp when expired(suspicion) {
    // cleanup_expired_suspicions, lines 806 and 807. Fix: keep the suspicion.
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
