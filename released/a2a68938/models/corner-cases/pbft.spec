// lockstep-ignore never-enabled, never-received: the search stays in view 0, and only the scenarios change views
use "../pbft.spec"

/// PBFT (`pbft.spec`), with scenarios for rules that take more views, requests or checkpoints to matter than its checks
/// have. r1 is Byzantine and may sign anything, so r0 and r2 complete a quorum. It is also the primary of view 1.
model PbftCornerCases from Pbft

define emptyOrder: Order = { n: None for n in Sequence }
define orderOf(one: Ordered, two: Ordered): Order = { n: Some(if n = 1 then one else two) for n in Sequence }

/// §4.2, §4.4: a backup rejects its primary's messages for another view. A replica is primary again after 3f + 1 views,
/// so even a correct one would otherwise appear to assign two requests to one number.
run messagesForAnotherView {
  client.request(m1)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 0 } from r1 to r2
  forge NewView { view: 1, ordered: emptyOrder } from r1 to r2
  expect disabled forge PrePrepare { view: 0 } from r1 to r2
  forge PrePrepare { view: 1, sequence: 1, request: Do(m1) } from r1 to r2
}

/// §4.1: a request that gets a second number is not executed again, even if a checkpoint has discarded the first.
run duplicateAfterACheckpoint {
  client.request(m1)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.stabilize(1)
  r0.prePrepare(m1, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2); r0.execute; r2.execute
  expect r0.executed = 2 ∧ ¬sent(Reply { result: 2 } from r0) ∧ ¬sent(Reply { result: 2 } from r2)
}

/// §4.3: the low water mark never falls, or the numbers that were discarded could be assigned again.
run olderCheckpoint {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2); r0.execute; r2.execute
  r0.stabilize(1); r2.stabilize(2)
  expect disabled r2.stabilize(1)
}

/// §4.3, §4.4: a checkpoint keeps the certificates above it, so the next view cannot drop their requests.
run certificateAboveACheckpoint {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2)
  r0.stabilize(1); r2.stabilize(1)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 1, ordered: emptyOrder } from r1 to r2
  forge NewView { view: 1, ordered: orderOf(Do(m1), Do(m2)) } from r1 to r2
}

/// §4.4: only the null request fills a gap. Backups do not check that a client has signed the requests of a new view.
run requestInAGap {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1)
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 1, ordered: orderOf(Do(m1), Do(m2)) } from r1 to r2
  forge NewView { view: 1, ordered: orderOf(NullRequest, Do(m2)) } from r1 to r2
}

/// Keeps the search small. Scenarios are not constrained.
constraint ∀ r ∈ Replica: r.view = 0 ∧ r.preprepared[2] = None

check default { Sequences = 2, Period = 1, byzantine.who = {r1} }
  checks OnePreparedPerView, ExecutedOnce, ClientIsRight, CheckpointIsBacked, Agreement, Validity, Integrity
  expect holds
