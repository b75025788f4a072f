/// A lock with a time to live (TTL) as written in Systems Analysis, "Distributed lock" (see docs/sources.md). `expiry` is set only
/// when the lock is created. Once it has passed, every `acquire` first releases the lock, so there is no mutual exclusion. Even
/// with that fixed, a holder that outlasts the TTL overlaps with the next holder, because there is no renewal and no fencing token.
///
/// Line numbers refer to that article. All nodes share one lock
/// object. Its methods take `&mut self`, so each call is one step.
model LockExpiryAsWritten
  cites "分布式系统深度分析", "DistributedLock::acquire, release"

param Ttl = 1
/// False: the code as written. True: the fixed version, in which each acquisition restarts the TTL.
param BeginsAnew = False
/// Whether every holder releases the lock within the TTL.
param Punctual = True

state left: -1..Ttl = Ttl  // new, line 366: the time until `expiry`, or -1 once it has passed
state isHeld: Bool = False  // new, line 367

process Node as n[1..2] {
  shared holds: Bool = False  // model only: acquire returned `true`, and the node has not released the lock
  shared heldFor: 0..Ttl = 0  // model only

  action acquire when ¬holds {
    if left < 0 { isHeld := False }  // acquire, lines 372, 373 and 395
    if isHeld { return }  // acquire, lines 376 and 377
    isHeld := True  // acquire, lines 381 and 382: try_acquire always succeeds (line 401)
    // Fix: restart the TTL.
    if BeginsAnew { left := Ttl }
    holds := True  // acquire, line 383
  }
  action release when holds { isHeld := False; holds := False; heldFor := 0 }  // release, line 391
}

action timePasses when Punctual → ∀ p ∈ Node: p.heldFor < Ttl {
  left := max(left - 1, -1)  // is_expired, line 395: Instant::now()
  for p in Node where p.holds { p.heldFor := min(p.heldFor + 1, Ttl) }  // model only
}

invariant OneHolder cites "分布式系统深度分析", "分布式锁": count(p in Node where p.holds) ≤ 1

/// The intended behaviour, which holds until the first expiry.
run excludes {
  n1.acquire; n2.acquire
  expect n1.holds ∧ ¬n2.holds
}

check default { } expect violates OneHolder
check twin { BeginsAnew = True } expect holds
check slowHolder { BeginsAnew = True, Punctual = False } expect violates OneHolder
