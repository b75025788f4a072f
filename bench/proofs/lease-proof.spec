use "./lease.spec"
model LeaseProof from RangeLease
proof default { } proves OneServer
define seenOf(n: Node, epoch: Epoch, end: Time) =
  epoch <= liveness.records[n].epoch
  and (if epoch = liveness.records[n].epoch then end <= liveness.records[n].end else end <= now)
define dead(l: Lease) = match l.kind {
  Expiring(end): end <= now,
  ByEpoch(epoch): liveness.records[l.holder].epoch > epoch
}
define covers(l: Lease, m: Lease) =
  l.holder = m.holder
  and (l.kind = m.kind
       or (l.kind is Expiring
           and match m.kind {
                 Expiring(end): l.kind.end <= end,
                 ByEpoch(epoch): seenOf(l.holder, epoch, l.kind.end)
               }))
lemma Known: forall a, n in Node: seenOf(n, a.known[n].epoch, a.known[n].end)
lemma Gossiped: forall n in Node, r in Record: inFlight(Gossip { node: n, record: r }) => seenOf(n, r.epoch, r.end)
lemma Revoking: forall r in Record: inFlight(Revoke { seen: r }) => r.end <= now
lemma Behind: forall a in Node:
  a.lease.seq <= range.lease.seq and (a.lease.seq = range.lease.seq => covers(a.lease, range.lease))
lemma Replaced: forall a in Node:
  a.lease.holder = a and a.lease.seq < range.lease.seq => a.transferring or dead(a.lease)
lemma Proposed: forall p, q in Lease:
  inFlight(Propose { previous: p, next: q })
    => (q.seq = p.seq and p.kind is Expiring and covers(p, q))
       or (q.seq = p.seq + 1
           and (dead(p) or p.holder.lease.seq > p.seq or (p.holder.lease.seq = p.seq and p.holder.transferring)))
