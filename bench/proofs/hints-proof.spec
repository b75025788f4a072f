use "./hints.spec"
model HintsProof from Hints
proof default { }
define known(c: Cell) = stamp(c) <= clock and (stamp(c) = clock => c = latest or c = Empty)
lemma Latest: stamp(latest) = clock and repair.began <= clock
lemma Cells: forall r in Replica: known(r.cell) and r.repairedAt <= repair.began
lemma Together: forall r, q in Replica: r.repairedAt = q.repairedAt
lemma Kept: forall r in Replica: r.repairedAt < clock => exists q in Replica: q.cell = latest
lemma Repaired: forall r in Replica: r.repairedAt = clock => r.cell = latest or r.cell = Empty
lemma Fresh: forall (r, c) in coordinator.hints: known(c) and stamp(c) > r.repairedAt
lemma AfterFlush:
  repair.phase = Syncing or inFlight(Flushed { ok: True })
    => forall (r, c) in coordinator.hints: stamp(c) > repair.began
lemma Hinted: forall r in Replica, c in Cell: inFlight(Write { cell: c } to r) => (r, c) in coordinator.hints
lemma OneWrite: copies(Write) + copies(Written) <= (if coordinator.sending then 1 else 0)
lemma OneFlush: copies(Flush) + copies(Flushed) <= (if repair.phase = Flushing then 1 else 0)
