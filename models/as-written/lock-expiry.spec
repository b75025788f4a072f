/// A lock with a time to live as the document sketches it. `expiry` is set when the lock is made, and never again. From then on every
/// `acquire` begins by releasing it: it excludes nobody. With that mended, a holder that takes longer than the time to live is still
/// overtaken, since there is neither renewal nor a fencing token.
///
/// The comments name the line of the document that a statement stands for. All nodes call one lock. Its functions take `&mut self`:
/// each call is one step.
model LockExpiryAsWritten
  cites "分布式系统深度分析", "DistributedLock::acquire, release"

param Ttl = 1
/// False: as it is written. True: the twin, in which the time to live begins with each acquisition.
param BeginsAnew = False
/// Whether whoever gets the lock releases it within the time to live.
param Punctual = True

state left: -1..Ttl = Ttl  // new, line 366: the time from now to `expiry`; -1 when it is past
state isHeld: Bool = False  // new, line 367

process Node as n[1..2] {
  shared holds: Bool = False  // ours: it was told `true`, and has not released
  shared heldFor: 0..Ttl = 0  // ours

  action acquire when ¬holds {
    if left < 0 { isHeld := False }  // acquire, lines 372, 373 and 395
    if isHeld { return }  // acquire, lines 376 and 377
    isHeld := True  // acquire, lines 381 and 382: try_acquire says yes (line 401)
    // The twin differs here, and nowhere else.
    if BeginsAnew { left := Ttl }
    holds := True  // acquire, line 383
  }
  action release when holds { isHeld := False; holds := False; heldFor := 0 }  // release, line 391
}

action timePasses when Punctual → ∀ p ∈ Node: p.heldFor < Ttl {
  left := max(left - 1, -1)  // is_expired, line 395: Instant::now()
  for p in Node where p.holds { p.heldFor := min(p.heldFor + 1, Ttl) }  // ours
}

invariant OneHolder cites "分布式系统深度分析", "分布式锁": count(p in Node where p.holds) ≤ 1

/// What the sketch is meant to do, and does while it is new.
run excludes {
  n1.acquire; n2.acquire
  expect n1.holds ∧ ¬n2.holds
}

check default { } expect violates OneHolder
check twin { BeginsAnew = True } expect holds
check slowHolder { BeginsAnew = True, Punctual = False } expect violates OneHolder
