/// Range leases of two kinds. An expiration lease carries its own end. An epoch lease lasts as
/// long as its holder's liveness record. A lease is promoted from the first kind to the second.
model RangeLease

param Nodes = 2
param MaxTime = 2
param Duration = 2
param MaxSeq = 2
param MaxEpoch = 2
param InFlight = 1
param HeartbeatBeforePromotion = True  // first fix
param AlwaysRevoke = True  // second fix

type Time = 0..MaxTime+Duration
type Epoch = 1..MaxEpoch
type Kind = Expiring(end: Time) | ByEpoch(epoch: Epoch)
type Lease = { holder: Node, seq: 0..MaxSeq, start: Time, kind: Kind }
type Record = { epoch: Epoch, end: Time }

message Heartbeat { epoch: Epoch, end: Time } from Node to Liveness
message Revoke { node: Node, seen: Record } from Node to Liveness
message Gossip { node: Node, record: Record } from Liveness to Node
message Propose { previous: Lease, next: Lease } from Node to Range
network unordered capacity InFlight overflow drop

state now: 0..MaxTime = 0
state first: Node in Node
action advance bound now < MaxTime { now += 1 }

define initialLease: Lease = { holder: first, seq: 0, start: 0, kind: Expiring(Duration) }

process Liveness as liveness {
  durable records: Map<Node, Record> = { n: { epoch: 1, end: 1 } for n in Node }
  on Heartbeat from n {
    if msg.epoch = records[n].epoch { records[n].end := max(records[n].end, msg.end) }
    reply Gossip { node: n, record: records[n] }
  }
  on Revoke bound msg.seen.epoch < MaxEpoch {
    if records[msg.node] = msg.seen { records[msg.node].epoch += 1 }
    reply Gossip { node: msg.node, record: records[msg.node] }
  }
}

process Range as range {
  shared lease: Lease = initialLease
  on Propose {
    if msg.previous = lease { lease := msg.next }
  }
}

process Node as n[1..Nodes] {
  volatile lease: Lease = initialLease
  volatile known: Map<Node, Record> = { n: { epoch: 1, end: 1 } for n in Node }
  volatile transferring: Bool = False

  define endOf(l: Lease): Time = match l.kind {
    Expiring(end): end,
    ByEpoch(epoch): if known[l.holder].epoch = epoch then known[l.holder].end else 0
  }
  define serves = lease.holder = self and not transferring and lease.start <= now and now < endOf(lease)

  action apply when lease != range.lease {
    if range.lease.seq != lease.seq { transferring := False }
    lease := range.lease
  }
  on Gossip {
    let mine = known[msg.node]
    if (msg.record.epoch, msg.record.end) > (mine.epoch, mine.end) { known[msg.node] := msg.record }
  }
  action heartbeat when known[self].end < now + Duration {
    send Heartbeat { epoch: known[self].epoch, end: now + Duration } to liveness
  }

  action extend when serves and lease.kind is Expiring and lease.kind.end < now + Duration {
    send Propose { previous: lease, next: lease with { kind: Expiring(now + Duration) } } to range
  }
  action promote
      when serves
        and lease.kind is Expiring
        and now < known[self].end
        and (HeartbeatBeforePromotion => known[self].end >= lease.kind.end) {
    send Propose { previous: lease, next: lease with { kind: ByEpoch(known[self].epoch) } } to range
  }
  action transfer(target in Node) when serves and target != self bound lease.seq < MaxSeq {
    transferring := True
    send Propose {
      previous: lease,
      next: { holder: target, seq: lease.seq + 1, start: now, kind: Expiring(now + Duration) }
    } to range
  }

  define looksExpired = match lease.kind {
    Expiring(end): end <= now,
    ByEpoch(epoch): known[lease.holder].epoch > epoch
    or (known[lease.holder].epoch = epoch and known[lease.holder].end <= now)
  }
  define revoked = lease.kind is ByEpoch => known[lease.holder].epoch > lease.kind.epoch

  action revoke when lease.holder != self and looksExpired and not revoked {
    send Revoke { node: lease.holder, seen: known[lease.holder] } to liveness
  }
  action acquireExpiring when looksExpired and (AlwaysRevoke => revoked) bound lease.seq < MaxSeq {
    send Propose {
      previous: lease,
      next: { holder: self, seq: lease.seq + 1, start: now, kind: Expiring(now + Duration) }
    } to range
  }
  action acquireByEpoch when looksExpired and revoked and now < known[self].end bound lease.seq < MaxSeq {
    send Propose {
      previous: lease,
      next: { holder: self, seq: lease.seq + 1, start: now, kind: ByEpoch(known[self].epoch) }
    } to range
  }
}

invariant OneServer: forall a, b in Node: a.serves and b.serves => a = b
reachable Promoted: exists n in Node: n.serves and n.lease.kind is ByEpoch
reachable TakenOver: exists n in Node: n.serves and n != first and liveness.records[first].epoch = 2

check default { } expect holds
check regression { HeartbeatBeforePromotion = False } expect violates OneServer
check noRevoke { AlwaysRevoke = False } expect violates OneServer
