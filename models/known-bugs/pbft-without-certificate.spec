use "../pbft.spec"

/// PBFT (`pbft.spec`) with view-change messages that omit P, the set of prepared certificates (Castro and Liskov, 1999, §4.4).
/// A committed request has prepared at 2f + 1 replicas, so any 2f + 1 view-change messages normally include its certificate
/// from at least one correct replica. Without P, the new primary assigns the same sequence number to another request.
model PbftWithoutCertificate from Pbft
  cites "Castro & Liskov, OSDI 1999", "§4.4"

process Replica {
  /// The bug: a backup that times out starts a view change without reporting its prepared requests.
  replace action suspect bound view < MaxView {
    view += 1
    active := False
    preprepared := { n: None for n in Sequence }
    broadcast ViewChange { view, stable, prepared: { n: None for n in Sequence } }
  }
}

/// m1 commits at r0 in view 0. The view-change messages omit it, so view 1 assigns its sequence number to m2.
run losesWhatHasCommitted {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1)
  deliver PrePrepare from r0 to r1
  deliver PrePrepare from r0 to r2
  r0.prepare(1); r1.prepare(1); r2.prepare(1)
  r0.commit(1)
  r1.suspect; r2.suspect; r3.suspect
  r1.startView({ n: None for n in Sequence })
  r1.prePrepare(m2, 1)
  deliver NewView from r1 to r2; deliver NewView from r1 to r3
  deliver PrePrepare { view: 1 } from r1 to r2; deliver PrePrepare { view: 1 } from r1 to r3
  r1.prepare(1); r2.prepare(1); r3.prepare(1)
  r1.commit(1)
  expect r0.committed[1] = Some(Do(m1)) ∧ r1.committed[1] = Some(Do(m2))
}

check default { } expect violates Agreement
