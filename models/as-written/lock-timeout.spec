/// A lock with a timeout as the document sketches it. The timeout is stored (line 688) and never read: an owner that dies keeps the
/// lock for ever.
///
/// The comments name the line of the document that a statement stands for. All nodes call one lock, which outlives them. Its
/// functions take `&mut self`: each call is one step. A call that changes nothing (line 698) is left out.
model LockTimeoutAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedLock::acquire, release"

/// False: as it is written. True: the twin, which takes the lock from an owner that is overdue. That may be one that is only
/// slow: see lock-expiry.spec.
param TimesOut = False

state owner: Option<Node> = None  // new, line 687
state overdue: Bool = False  // ours: `timeout` has passed since the last acquisition

process Node as n[1..2] {
  // acquire, line 694. The twin differs here, and nowhere else.
  action acquire when owner = None ∨ (TimesOut ∧ overdue) {
    owner := Some(self)  // acquire, line 695
    overdue := False  // ours
  }
  action release when owner = Some(self) { owner := None }  // release, lines 704 and 705
}

action timePasses when ¬overdue { overdue := True }  // ours

fault crash { total: 1, restart: False }
fair weak Node, timePasses

/// Again and again somebody who lives has the lock.
property StaysUsable cites "Rust分布式系统深度分析 2025版", "分布式锁": □ ◇ ∃ p ∈ up(Node): owner = Some(p)
terminal when True

check default { } expect violates StaysUsable
check nobodyDies { crash.total = 0 } expect holds
check twin { TimesOut = True } expect holds
