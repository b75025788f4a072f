/// A lock with a timeout as written in Rust Analysis, "Distributed type system" (see docs/sources.md). The timeout is
/// stored (line 688) but never read, so an owner that crashes keeps the lock forever.
///
/// Line numbers refer to that article. All nodes share one lock object, which survives their crashes. Its methods take
/// `&mut self`, so each call is one step. A call that changes nothing (line 698) is omitted.
model LockTimeoutAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedLock::acquire, release"

/// False: the code as written. True: the fixed version, which takes the lock from an owner that has timed out. That
/// owner may only be slow; lock-expiry.spec shows the consequence.
param TimesOut = False

state owner: Option<Node> = None  // new, line 687
state overdue: Bool = False  // model only: `timeout` has passed since the last acquisition

process Node as n[1..2] {
  // acquire, line 694. Fix: also succeed if the owner has timed out.
  action acquire when owner = None ∨ (TimesOut ∧ overdue) {
    owner := Some(self)  // acquire, line 695
    overdue := False  // model only
  }
  action release when owner = Some(self) { owner := None }  // release, lines 704 and 705
}

action timePasses when ¬overdue { overdue := True }  // model only

fault crash { total: 1, restart: False }
fair weak Node, timePasses

/// A live node holds the lock infinitely often.
property StaysUsable cites "Rust分布式系统深度分析 2025版", "分布式锁": □ ◇ ∃ p ∈ up(Node): owner = Some(p)
terminal when True

check default { } expect violates StaysUsable
check nobodyDies { crash.total = 0 } expect holds
check twin { TimesOut = True } expect holds
