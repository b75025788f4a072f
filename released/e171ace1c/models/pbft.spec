use "../spec/consensus.spec"

/// Practical Byzantine Fault Tolerance: n = 3f + 1 replicas execute client requests in the same order, even if f of
/// them are Byzantine. Phases, messages and predicates follow Castro and Liskov (OSDI 1999), §4.1 to §4.4.
///
/// Messages are signed, so a replica can verify who sent a message and prove it to others. `sent(M from q)` means that
/// q has signed M. A Byzantine q may sign anything or nothing. A replica's log is the set of messages sent to it, and
/// a request doubles as its own digest. The service state is omitted, so a checkpoint is just a sequence number. Timers
/// are omitted too: a replica may suspect the primary at any time.
model Pbft
  cites "Castro & Liskov, OSDI 1999", "§4"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

/// f: the number of Byzantine replicas that the protocol tolerates.
param F = 1
param MaxView = 1
param Sequences = 1
param Requests = 2
/// §4.3: the checkpoint interval, in sequence numbers.
param Period = 4
assume F ≥ 1  // with F = 0 there is a single replica and nothing to agree on

type View = 0..MaxView
type Sequence = 1..Sequences
/// The sequence number of a checkpoint; 0 is the initial state.
type Mark = 0..(Sequences - Sequences mod Period)
type Request = symmetric m[1..Requests]
/// The operation at a sequence number: a client request, or the null request with which a new primary fills a gap.
type Ordered = NullRequest | Do(request: Request)
/// A prepared certificate: proof that a request has prepared in a view.
type Certificate = { view: View, request: Ordered }
type Prepared = Map<Sequence, Option<Certificate>>
type Order = Map<Sequence, Option<Ordered>>

message RequestMessage { request: Request } from Client to Replica
message PrePrepare { view: View, sequence: Sequence, request: Ordered } from Replica to Replica
message Prepare { view: View, sequence: Sequence, request: Ordered } from Replica to Replica
message Commit { view: View, sequence: Sequence, request: Ordered } from Replica to Replica
message Checkpoint { sequence: Mark } from Replica to Replica
message StateTransfer { sequence: Mark } from Replica to Replica
message ViewChange { view: View, stable: Mark, prepared: Prepared } from Replica to Replica
message NewView { view: View, ordered: Order } from Replica to Replica
message Reply { request: Request, result: Sequence } from Replica to Client

network set  // messages are signed and retransmitted, so any sent message can be presented at any time

process Client as client {
  /// The result that the client has accepted for each request. A request's result is its sequence number.
  durable results: Map<Request, Option<Sequence>> = { m: None for m in Request }

  /// §4.1: the client sends its request. The model broadcasts it, as the paper's client does after a timeout.
  action request(m in Request) when ¬sent(RequestMessage { request: m } from self) {
    broadcast RequestMessage { request: m } to Replica
  }

  /// §4.1: the client accepts a result reported by f + 1 replicas, at least one of which is correct.
  action believe(m in Request, n in Sequence) when results[m] = None ∧ reported(m, n) {
    results[m] := Some(n)
  }
}

process Replica as r[0..3*F] ordered {
  durable view: View = 0
  /// Whether the replica is participating in its view. False from its view-change message until the new view starts.
  durable active: Bool = True
  durable preprepared: Order = { n: None for n in Sequence }  // the pre-prepares accepted in this view
  durable prepared: Prepared = { n: None for n in Sequence }  // the latest prepared certificate for each number
  durable committed: Order = { n: None for n in Sequence }
  durable executed: 0..Sequences = 0
  durable stable: Mark = 0  // the last stable checkpoint
  ghost decided: Order = { n: None for n in Sequence }  // every commit, including those since garbage-collected

  define primary = primaryOf(view)
  /// §4.3: whether n is between the low and high water marks.
  define inWindow(n: Sequence) = stable < n ∧ n ≤ stable + 2 * Period
  define afterStable(order: Order) = { n: if n > stable then order[n] else None for n in Sequence }

  // ------------------------------------------------------------------------------------ §4.2, normal-case operation

  /// Pre-prepare: the primary assigns a sequence number to a client request.
  action prePrepare(m in Request, n in Sequence)
      when self = primary
        ∧ active
        ∧ inWindow(n)
        ∧ sent(RequestMessage { request: m })
        ∧ preprepared[n] = None
        ∧ (∀ i ∈ Sequence: preprepared[i] ≠ Some(Do(m)) ∧ (stable < i ∧ i < n → preprepared[i] ≠ None)) {
    preprepared[n] := Some(Do(m))
    broadcast PrePrepare { view, sequence: n, request: Do(m) }
  }

  /// A backup accepts a pre-prepare for its view if the number is still unassigned and a client has signed the request.
  on PrePrepare from sender
      when sender = primary
        ∧ msg.view = view
        ∧ active
        ∧ inWindow(msg.sequence)
        ∧ preprepared[msg.sequence] = None
        ∧ signedByClient(msg.request) {
    preprepared[msg.sequence] := Some(msg.request)
    broadcast Prepare { view, sequence: msg.sequence, request: msg.request }
  }

  /// prepared(m, v, n, i): the replica has the pre-prepare and 2f matching prepares from backups. It then multicasts a commit.
  action prepare(n in Sequence)
      when active
        ∧ preprepared[n] ≠ None
        ∧ hasPrepared(view, n, preprepared[n].value)
        ∧ ¬sent(Commit { view, sequence: n, request: preprepared[n].value } from self) {
    prepared[n] := Some({ view: view, request: preprepared[n].value })
    broadcast Commit { view, sequence: n, request: preprepared[n].value }
  }

  /// committed-local(m, v, n, i): prepared, plus 2f + 1 matching commits, including the replica's own.
  action commit(n in Sequence)
      when active
        ∧ committed[n] = None
        ∧ prepared[n] ≠ None
        ∧ prepared[n].value.view = view
        ∧ hasCommitted(view, n, prepared[n].value.request) {
    committed[n] := Some(prepared[n].value.request)
    decided[n] := committed[n]
  }

  /// The replica executes committed requests in sequence order and replies to the client. A Byzantine primary may assign
  /// two numbers to one request, so duplicates are skipped (§4.1). The null request is a no-op (§4.4).
  action execute when executed < Sequences ∧ committed[executed + 1] ≠ None {
    executed += 1
    match committed[executed].value {
      Do(m) {
        // A stable checkpoint holds the earlier replies, whatever the Byzantine replicas send.
        if ¬∃ i ∈ 1..executed-1:
              committed[i] = Some(Do(m))
              ∨ (i ≤ stable
                 ∧ count(q in Replica where byzantine(q) ∨ sent(Reply { request: m, result: i } from q)) > F) {
          send Reply { request: m, result: executed } to client
        }
      }
      NullRequest { }
    }
    if executed mod Period = 0 { broadcast Checkpoint { sequence: executed } }
  }

  // ---------------------------------------------------------------------------------------- §4.3, garbage collection

  /// A checkpoint from 2f + 1 replicas is stable, and the log up to it is discarded. A lagging replica adopts the checkpoint's state.
  action stabilize(s in Mark)
      when Period ≤ Sequences
        ∧ s > stable
        ∧ len({ q for q in Replica where sent(Checkpoint { sequence: s } from q) }) > 2 * F {
    stable := s
    executed := max(executed, s)
    preprepared := afterStable(preprepared)
    prepared := { n: if n > s then prepared[n] else None for n in Sequence }
    committed := afterStable(committed)
    broadcast StateTransfer { sequence: s }  // the state and its proof
  }

  /// The checkpoint includes the replies, so a replica can resend the reply to a request that it never executed itself.
  action repeat(m in Request, n in Sequence) when Period ≤ Sequences ∧ n ≤ stable ∧ reported(m, n) {
    send Reply { request: m, result: n } to client
  }

  // ---------------------------------------------------------------------------------------------- §4.4, view changes

  /// A backup that times out leaves the view and multicasts a view-change message with its prepared certificates.
  action suspect bound view < MaxView {
    view += 1
    active := False
    preprepared := { n: None for n in Sequence }
    broadcast ViewChange { view, stable, prepared }
  }

  /// With view-change messages from 2f other replicas, the new primary reproposes the requests that they report as prepared.
  action startView(order in Order)
      when self = primary ∧ ¬active ∧ order = afterStable(order) ∧ justified(view, stable, order) {
    active := True
    preprepared := order
    broadcast NewView { view, ordered: order }
  }

  /// A backup verifies the new-view message by the same rule, and multicasts a prepare for each request in it.
  on NewView from sender when sender = primary ∧ msg.view = view ∧ ¬active ∧ justified(view, stable, msg.ordered) {
    active := True
    preprepared := afterStable(msg.ordered)
    for n in Sequence where preprepared[n] ≠ None {
      broadcast Prepare { view, sequence: n, request: msg.ordered[n].value }
    }
  }
}

define primaryOf(v: View) = Replica[v mod len(Replica)]
define signedByClient(x: Ordered) = match x { Do(m): sent(RequestMessage { request: m }), NullRequest: False }
define reported(m: Request, n: Sequence) =
  len({ q for q in Replica where sent(Reply { request: m, result: n } from q) }) ≥ F + 1

/// Whether 2f backups have sent a prepare for the request. Each of them has verified the primary's pre-prepare.
define hasPrepared(v: View, n: Sequence, x: Ordered) =
  len({ q for q in Replica where q ≠ primaryOf(v) ∧ sent(Prepare { view: v, sequence: n, request: x } from q) }) ≥ 2 * F
define hasCommitted(v: View, n: Sequence, x: Ordered) =
  len({ q for q in Replica where sent(Commit { view: v, sequence: n, request: x } from q) }) ≥ 2 * F + 1

/// Whether q's view-change message for v reports this certificate (or none) for n, with the prepares to prove it.
/// A Byzantine q counts only if it sends one, which it can also enclose in a new-view message.
define says(q: Replica, v: View, n: Sequence, certificate: Option<Certificate>) =
  ((byzantine(q) ∧ (sent(NewView { view: v } from q) ∨ sent(ViewChange { view: v } from q)))
   ∨ ∃ claim ∈ Prepared: sent(ViewChange { view: v, prepared: claim } from q) ∧ claim[n] = certificate)
  ∧ proven(v, n, certificate)
define proven(v: View, n: Sequence, certificate: Option<Certificate>) = match certificate {
  None: True,
  Some(c): c.view < v ∧ hasPrepared(c.view, n, c.request)
}

/// §4.4: whether `order` follows from the view-change messages of some 2f + 1 replicas. Each number up to the highest one
/// reported gets the request certified in the latest view, or the null request if it has no certificate. The messages
/// omit numbers up to their checkpoints, so the verifier's own stable checkpoint, `low`, must be at least as recent.
define justified(v: View, low: Mark, order: Order) = ∃ voters ∈ subsets(Replica):
  len(voters) = 2 * F + 1
  ∧ (∀ q ∈ voters:
       (byzantine(q) ∧ sent(NewView { view: v } from q))
       ∨ ∃ s ∈ Mark: s ≤ low ∧ sent(ViewChange { view: v, stable: s } from q))
  ∧ ∀ n ∈ Sequence:
      n ≤ low
      ∨ match order[n] {
          None: nothingPrepared(voters, v, n) ∧ ∀ i ∈ n..Sequences: order[i] = None,
          Some(x): latest(voters, v, n, x)
          ∨ (x = NullRequest ∧ nothingPrepared(voters, v, n) ∧ ∃ i ∈ n+1..Sequences: order[i] ≠ None)
        }
define nothingPrepared(voters: Set<Replica>, v: View, n: Sequence) = ∀ q ∈ voters: says(q, v, n, None)
define latest(voters: Set<Replica>, v: View, n: Sequence, x: Ordered) = ∃ w ∈ View:
  (∃ q ∈ voters: says(q, v, n, Some({ view: w, request: x })))
  ∧ ∀ q ∈ voters:
      says(q, v, n, None)
      ∨ says(q, v, n, Some({ view: w, request: x }))
      ∨ (∃ u ∈ 0..w-1, y ∈ Ordered: says(q, v, n, Some({ view: u, request: y })))

/// Up to f replicas are Byzantine from the initial state onwards.
fault byzantine { of: Replica, atOnce: F }

/// §4.2: no two correct replicas prepare different requests with the same view and sequence number.
invariant OnePreparedPerView cites "Castro & Liskov, OSDI 1999", "§4.2": ∀ p, q ∈ correct(Replica), n ∈ Sequence:
  p.prepared[n] ≠ None ∧ q.prepared[n] ≠ None ∧ p.prepared[n].value.view = q.prepared[n].value.view
    → p.prepared[n] = q.prepared[n]

/// §4.5.1, safety: a request that has committed at a correct replica keeps its sequence number in all later views.
invariant CommittedForAllViews cites "Castro & Liskov, OSDI 1999", "§4.5.1": ∀ p, q ∈ correct(Replica), n ∈ Sequence:
  p.decided[n] ≠ None
  ∧ q.preprepared[n] ≠ None
  ∧ q.prepared[n] ≠ None
  ∧ q.view > p.view
  ∧ q.prepared[n].value.view = q.view
    → q.preprepared[n] = p.decided[n]

/// §4.1: no request is executed twice, so a correct replica reports at most one result for it.
invariant ExecutedOnce cites "Castro & Liskov, OSDI 1999", "§4.1": ∀ p ∈ correct(Replica), m ∈ Request:
  count(n in Sequence where sent(Reply { request: m, result: n } from p)) ≤ 1

/// §4.1: any result that the client accepts was produced by a correct replica.
invariant ClientIsRight cites "Castro & Liskov, OSDI 1999", "§4.1": ∀ m ∈ Request:
  client.results[m] ≠ None
    → ∃ q ∈ correct(Replica): client.results[m].value ≤ q.executed ∧ q.decided[client.results[m].value] = Some(Do(m))

/// Each sequence number is a separate instance of consensus among the correct replicas.
satisfies Consensus for (n in Sequence) with {
  Process = Replica,
  Value = Ordered,
  proposed = { Do(m) for m in Request where sent(RequestMessage { request: m }) } ∪ {NullRequest},
  decided = { r: r.decided[n] for r in Replica },
  correct = correct(Replica)
}
  except Termination because "view changes can repeat indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds their number"

/// §4.5.2, liveness: if all correct replicas stay in a view with a correct primary, the client eventually gets a result.
fair weak Client, Replica.prePrepare, Replica.on PrePrepare, Replica.prepare, Replica.commit, Replica.execute
fair weak Replica.startView, Replica.on NewView
property StableViewExecutes: ∀ v ∈ View:
  ◇ □ (¬byzantine(primaryOf(v)) ∧ ∀ r ∈ correct(Replica): r.view = v) → ◇ ∃ m ∈ Request: client.results[m] ≠ None

reachable Believed: ∃ m ∈ Request: client.results[m] ≠ None
reachable EveryoneExecutes: ∀ r ∈ Replica: r.executed = Sequences
/// A request that prepared in one view is carried through a view change and executed in the new view.
reachable CarriedOver: ∃ r ∈ Replica:
  r.executed > 0
  ∧ r.view > 0
  ∧ ∃ q ∈ Replica: q.prepared[1] ≠ None ∧ q.prepared[1].value.view = 0 ∧ q.view > 0 ∧ q.committed[1] = None
/// §4.4: a new view fills the gap before a prepared request with the null request, and both are executed. Gaps need at
/// least two sequence numbers.
reachable GapFilled: Sequences = 1 ∨ ∃ r ∈ correct(Replica): r.executed > 1 ∧ r.committed[1] = Some(NullRequest)
/// §4.3: a replica that missed a request catches up from a checkpoint and can then send the reply.
reachable CaughtUp: Sequences < Period ∨ ∃ r ∈ correct(Replica): r.decided[1] = None ∧ sent(Reply { result: 1 } from r)
terminal when ∃ m ∈ Request: client.results[m] ≠ None

/// §4.2, figure 1: the three phases, after which the client accepts two matching replies. r3 does not participate.
run normalCase {
  client.request(m1)
  r0.prePrepare(m1, 1)
  deliver PrePrepare from r0 to r1
  deliver PrePrepare from r0 to r2
  r0.prepare(1); r1.prepare(1); r2.prepare(1)
  r0.commit(1); r1.commit(1)
  r0.execute
  r1.execute
  client.believe(m1, 1)
  expect client.results[m1] = Some(1)
}

/// §4.4: the request has prepared at r2 when the backups suspect the primary. The next primary, r1, finds the
/// certificate in the view-change messages, so the request keeps its sequence number.
run changesTheView {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1)
  deliver PrePrepare from r0 to r1
  deliver PrePrepare from r0 to r2
  r2.prepare(1)
  r1.suspect; r2.suspect; r3.suspect
  expect disabled r1.startView({ n: None for n in Sequence })
  r1.startView({ n: Some(Do(m1)) for n in Sequence })
  deliver NewView from r1 to r2
  deliver NewView from r1 to r3
  expect sent(Prepare { view: 1, sequence: 1, request: Do(m1) } from r3 to r1)
}

// In the configuration `checkpoints`, r1 is Byzantine and may sign anything, so r0 and r2 complete a quorum. It is also
// the primary of view 1.

/// §4.2, §4.4: a backup rejects its primary's messages for another view. A replica is primary again after 3f + 1 views,
/// so even a correct one would otherwise appear to assign two requests to one number.
run messagesForAnotherView in checkpoints {
  client.request(m1)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 0 } from r1 to r2
  forge NewView { view: 1, ordered: { n: None for n in Sequence } } from r1 to r2
  expect disabled forge PrePrepare { view: 0 } from r1 to r2
  forge PrePrepare { view: 1, sequence: 1, request: Do(m1) } from r1 to r2
}

/// §4.1: a request that gets a second number is not executed again, even if a checkpoint has discarded the first.
run duplicateAfterACheckpoint in checkpoints with { Sequences = 2 } {
  client.request(m1)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.stabilize(1)
  r0.prePrepare(m1, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2); r0.execute; r2.execute
  expect r0.executed = 2 ∧ ¬sent(Reply { result: 2 } from r0) ∧ ¬sent(Reply { result: 2 } from r2)
}

/// §4.3: the low water mark never falls, or the numbers that were discarded could be assigned again.
run olderCheckpoint in checkpoints with { Sequences = 2 } {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2); r0.execute; r2.execute
  r0.stabilize(1); r2.stabilize(2)
  expect disabled r2.stabilize(1)
}

/// §4.3, §4.4: a checkpoint keeps the certificates above it, so the next view cannot drop their requests.
run certificateAboveACheckpoint in checkpoints with { Sequences = 2 } {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1); deliver PrePrepare { sequence: 1 } from r0 to r2
  r0.prepare(1); r2.prepare(1); r0.commit(1); r2.commit(1); r0.execute; r2.execute
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2)
  r0.stabilize(1); r2.stabilize(1)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 1, ordered: { n: None for n in Sequence } } from r1 to r2
  forge NewView { view: 1, ordered: { n: Some(if n = 1 then Do(m1) else Do(m2)) for n in Sequence } } from r1 to r2
}

/// §4.4: only the null request fills a gap. Backups do not check that a client has signed the requests of a new view.
run requestInAGap in checkpoints with { Sequences = 2 } {
  client.request(m1); client.request(m2)
  r0.prePrepare(m1, 1)
  r0.prePrepare(m2, 2); deliver PrePrepare { sequence: 2 } from r0 to r2
  r0.prepare(2); r2.prepare(2); r0.commit(2); r2.commit(2)
  r0.suspect; r2.suspect
  expect disabled forge NewView { view: 1, ordered: { n: Some(if n = 1 then Do(m1) else Do(m2)) for n in Sequence } } from r1 to r2
  forge NewView { view: 1, ordered: { n: Some(if n = 1 then NullRequest else Do(m2)) for n in Sequence } } from r1 to r2
}

check default { } expect holds
/// §3 requires n > 3f. With 2 of 4 replicas Byzantine, two correct replicas commit different requests at the same number.
check twoOfFour { byzantine.atOnce = 2 } expect violates Agreement
/// Two sequence numbers: a Byzantine primary may skip one, or assign both to the same request.
check gap { Sequences = 2, Requests = 1, byzantine.who = {r0} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, GapFilled
  expect holds
/// A checkpoint after every request, and a Byzantine primary in the next view that may try to reuse a sequence number.
check checkpoints { Period = 1, byzantine.who = {r1} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CaughtUp, CheckpointIsBacked
  expect holds
/// Two view changes, the first to a Byzantine primary. The third primary
/// finds certificates from both earlier views and must use the later one.
check views { MaxView = 2, byzantine.who = {r1} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CarriedOver
  expect holds
/// Two view changes, with a Byzantine primary in the first view.
check deep { MaxView = 2, byzantine.who = {r0} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CarriedOver
  expect holds

/// §4.3: a stable checkpoint is backed by at least f + 1 correct replicas, so its state can be fetched and trusted.
invariant CheckpointIsBacked: ∀ p ∈ correct(Replica), n ∈ Sequence:
  n > p.stable ∨ count(q in correct(Replica) where q.decided[n] ≠ None) ≥ F + 1
