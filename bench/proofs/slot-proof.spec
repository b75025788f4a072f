use "./slot.spec"
model SlotProof from Slot
assume MaxEpoch >= 1
proof default { }
lemma Distinct: source != target
lemma Owners: forall m in Master:
  (m.owner = source or (m.owner = target and migration != NotStarted))
  and (m.owner = m => not m.disowned)
  and m.epochs[source] >= 1
lemma TargetKeeps: migration != NotStarted => target.owner = target and target.epochs[target] >= 1
lemma SourceGone: migration = Finished => source.owner != source
lemma OldEpoch: forall m in Master:
  migration != Finished or (m.owner = source and not m.disowned) => m.epochs[source] = 1
lemma Pings: forall p, q in Master, e in Epoch, c in Bool:
  inFlight(Ping { epoch: e, claims: c } from p to q)
    => p != q
       and (c => p = source or (p = target and migration != NotStarted))
       and (p = source and (c or migration != Finished) => e = 1 and q.epochs[source] = 1)
lemma Updates: forall o in Master, e in Epoch:
  inFlight(Update { owner: o, epoch: e }) => (o = source and e = 1) or (o = target and migration != NotStarted)
lemma Order: forall e in Epoch: inFlight(Ping { epoch: e } from source before Ping { claims: True }) => e = 1
