use "../spec/consensus.spec"

/// Practical Byzantine Fault Tolerance: n = 3f + 1 replicas execute the clients' requests in one order, although f of them may
/// do anything. Phases, messages and predicates are those of Castro and Liskov (OSDI 1999), §4.1 to §4.4.
///
/// Messages are signed, so everybody can tell who has sent what, and show it to others: `sent(M from q)` asks whether q has
/// signed M, and is always true of a byzantine q. A replica's log is what was sent to it. A request stands for its digest.
/// Left out is the state of the service, so that a checkpoint is only its number. Timers are left out, too: a replica may suspect
/// the primary at any time.
model Pbft
  cites "Castro & Liskov, OSDI 1999", "§4"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "共识算法实现"

/// How many replicas the protocol is built for being byzantine.
param F = 1
param MaxView = 1
param Sequences = 1
param Requests = 2
/// §4.3: there is a checkpoint at every so many sequence numbers.
param Period = 4
assume F ≥ 1  // one replica alone has nobody to agree with

type View = 0..MaxView
type Sequence = 1..Sequences
/// The number of a checkpoint; 0 is the initial state.
type Mark = 0..(Sequences - Sequences mod Period)
type Request = symmetric m[1..Requests]
/// What gets a sequence number: a client's request, or nothing, where a new primary has to fill a gap.
type Ordered = NullRequest | Do(request: Request)
/// Proof that a request has prepared in a view.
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

network set  // signed, and sent again until it arrives: what was sent can be shown to anybody at any time

process Client as client {
  /// The result of each request that the client believes. The result tells how many were executed before: its sequence number.
  durable results: Map<Request, Option<Sequence>> = { m: None for m in Request }

  /// §4.1: a client sends its request; if need be to all replicas.
  action request(m in Request) when ¬sent(RequestMessage { request: m } from self) {
    broadcast RequestMessage { request: m } to Replica
  }

  /// §4.1: it believes a result that f + 1 replicas report: one of them at least is correct.
  action believe(m in Request, n in Sequence) when results[m] = None ∧ reported(m, n) {
    results[m] := Some(n)
  }
}

process Replica as r[0..3*F] ordered {
  durable view: View = 0
  /// Whether it takes part in its view: not between its view change and the new view.
  durable active: Bool = True
  durable preprepared: Order = { n: None for n in Sequence }  // accepted in this view
  durable prepared: Prepared = { n: None for n in Sequence }  // the certificate of the latest view in which it has prepared
  durable committed: Order = { n: None for n in Sequence }
  durable executed: 0..Sequences = 0
  durable stable: Mark = 0  // its last stable checkpoint
  ghost decided: Order = { n: None for n in Sequence }  // what it has committed, whether it has discarded that or not

  define primary = primaryOf(view)
  /// §4.3: between the low and the high water mark.
  define inWindow(n: Sequence) = stable < n ∧ n ≤ stable + 2 * Period
  define afterStable(order: Order) = { n: if n > stable then order[n] else None for n in Sequence }

  // ------------------------------------------------------------------------------------ §4.2, normal-case operation

  /// Pre-prepare: the primary gives a request of a client a sequence number.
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

  /// A backup accepts it if it is in that view, has accepted nothing else for the number, and a client has signed the request.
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

  /// prepared(m, v, n, i): the pre-prepare and 2f matching prepares of backups. Then it sends its commit.
  action prepare(n in Sequence)
      when active
        ∧ preprepared[n] ≠ None
        ∧ hasPrepared(view, n, preprepared[n].value)
        ∧ ¬sent(Commit { view, sequence: n, request: preprepared[n].value } from self) {
    prepared[n] := Some({ view: view, request: preprepared[n].value })
    broadcast Commit { view, sequence: n, request: preprepared[n].value }
  }

  /// committed-local(m, v, n, i): prepared, and 2f + 1 matching commits, its own among them.
  action commit(n in Sequence)
      when active
        ∧ committed[n] = None
        ∧ prepared[n] ≠ None
        ∧ prepared[n].value.view = view
        ∧ hasCommitted(view, n, prepared[n].value.request) {
    committed[n] := Some(prepared[n].value.request)
    decided[n] := committed[n]
  }

  /// It executes what is committed in the order of the sequence numbers, and tells the client. A byzantine primary may give a
  /// request two numbers: what has been executed is not executed again (§4.1), and the null request does nothing (§4.4).
  action execute when executed < Sequences ∧ committed[executed + 1] ≠ None {
    executed += 1
    match committed[executed].value {
      Do(m) {
        if ¬∃ i ∈ 1..executed-1: committed[i] = Some(Do(m)) ∨ (i ≤ stable ∧ reported(m, i)) {
          send Reply { request: m, result: executed } to client
        }
      }
      NullRequest { }
    }
    if executed mod Period = 0 { broadcast Checkpoint { sequence: executed } }
  }

  // ---------------------------------------------------------------------------------------- §4.3, garbage collection

  /// A checkpoint of 2f + 1 replicas is stable, and all up to it is discarded. Who has not come so far takes the state of another.
  action stabilize(s in Mark)
      when Period ≤ Sequences
        ∧ s > stable
        ∧ len({ q for q in Replica where sent(Checkpoint { sequence: s } from q) }) > 2 * F {
    stable := s
    executed := max(executed, s)
    preprepared := afterStable(preprepared)
    prepared := { n: if n > s then prepared[n] else None for n in Sequence }
    committed := afterStable(committed)
    broadcast StateTransfer { sequence: s }  // the state, with the proof
  }

  /// The replies are a part of that state: it can repeat those of requests that it has not executed itself.
  action repeat(m in Request, n in Sequence) when Period ≤ Sequences ∧ n ≤ stable ∧ reported(m, n) {
    send Reply { request: m, result: n } to client
  }

  // ---------------------------------------------------------------------------------------------- §4.4, view changes

  /// A backup that has waited too long stops taking part, and says what has prepared at it, with the proof.
  action suspect bound view < MaxView {
    view += 1
    active := False
    preprepared := { n: None for n in Sequence }
    broadcast ViewChange { view, stable, prepared }
  }

  /// The primary of the new view needs view changes of 2f others. It orders again what has prepared at some of them.
  action startView(order in Order)
      when self = primary ∧ ¬active ∧ order = afterStable(order) ∧ justified(view, stable, order) {
    active := True
    preprepared := order
    broadcast NewView { view, ordered: order }
  }

  /// A backup checks the new view in the same way, and sends its prepares.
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

/// The request has 2f prepares of backups. That the primary has pre-prepared it is checked by each of them.
define hasPrepared(v: View, n: Sequence, x: Ordered) =
  len({ q for q in Replica where q ≠ primaryOf(v) ∧ sent(Prepare { view: v, sequence: n, request: x } from q) }) ≥ 2 * F
define hasCommitted(v: View, n: Sequence, x: Ordered) =
  len({ q for q in Replica where sent(Commit { view: v, sequence: n, request: x } from q) }) ≥ 2 * F + 1

/// q's view change to v says this about n: a certificate that is proven by prepares, or that there is none.
define says(q: Replica, v: View, n: Sequence, certificate: Option<Certificate>) =
  (byzantine(q) ∨ ∃ claim ∈ Prepared: sent(ViewChange { view: v, prepared: claim } from q) ∧ claim[n] = certificate)
  ∧ proven(v, n, certificate)
define proven(v: View, n: Sequence, certificate: Option<Certificate>) = match certificate {
  None: True,
  Some(c): c.view < v ∧ hasPrepared(c.view, n, c.request)
}

/// §4.4: the order follows from the view changes of some 2f + 1 replicas. Up to the highest number that is in any of them, each
/// has the request whose certificate is of the latest view; the null request, where there is no certificate. They say nothing
/// of numbers up to their checkpoints, so who judges them must have come as far: `low` is its own.
define justified(v: View, low: Mark, order: Order) = ∃ voters ∈ subsets(Replica):
  len(voters) = 2 * F + 1
  ∧ (∀ q ∈ voters: byzantine(q) ∨ ∃ s ∈ Mark: s ≤ low ∧ sent(ViewChange { view: v, stable: s } from q))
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

/// Any f replicas may do anything, from the start on.
fault byzantine { of: Replica, atOnce: F }

/// §4.2: no two correct replicas prepare different requests with the same number in the same view.
invariant OnePreparedPerView cites "Castro & Liskov, OSDI 1999", "§4.2": ∀ p, q ∈ correct(Replica), n ∈ Sequence:
  p.prepared[n] ≠ None ∧ q.prepared[n] ≠ None ∧ p.prepared[n].value.view = q.prepared[n].value.view
    → p.prepared[n] = q.prepared[n]

/// §4.5.1, safety: what has committed at a correct replica has the same number in all later views.
invariant CommittedForAllViews cites "Castro & Liskov, OSDI 1999", "§4.5.1": ∀ p, q ∈ correct(Replica), n ∈ Sequence:
  p.decided[n] ≠ None
  ∧ q.preprepared[n] ≠ None
  ∧ q.prepared[n] ≠ None
  ∧ q.view > p.view
  ∧ q.prepared[n].value.view = q.view
    → q.preprepared[n] = p.decided[n]

/// §4.1: no request is executed twice: a correct replica reports one result of it.
invariant ExecutedOnce cites "Castro & Liskov, OSDI 1999", "§4.1": ∀ p ∈ correct(Replica), m ∈ Request:
  count(n in Sequence where sent(Reply { request: m, result: n } from p)) ≤ 1

/// §4.1: what the client believes has been executed by a correct replica.
invariant ClientIsRight cites "Castro & Liskov, OSDI 1999", "§4.1": ∀ m ∈ Request:
  client.results[m] ≠ None
    → ∃ q ∈ correct(Replica): client.results[m].value ≤ q.executed ∧ q.decided[client.results[m].value] = Some(Do(m))

/// Each number is a consensus of its own among the correct replicas.
satisfies Consensus for (n in Sequence) with {
  Process = Replica,
  Value = Ordered,
  proposed = { Do(m) for m in Request where sent(RequestMessage { request: m }) } ∪ {NullRequest},
  decided = { r: r.decided[n] for r in Replica },
  correct = correct(Replica)
}
  except Termination because "replicas may change their view for ever (Fischer, Lynch & Paterson, 1985), and here views are bounded"

/// §4.5.2, liveness: all correct replicas stay in a view whose primary is correct. Then the requests are executed.
fair weak Client, Replica.prePrepare, Replica.on PrePrepare, Replica.prepare, Replica.commit, Replica.execute
fair weak Replica.startView, Replica.on NewView
property StableViewExecutes: ∀ v ∈ View:
  ◇ □ (¬byzantine(primaryOf(v)) ∧ ∀ r ∈ correct(Replica): r.view = v) → ◇ ∃ m ∈ Request: client.results[m] ≠ None

reachable Believed: ∃ m ∈ Request: client.results[m] ≠ None
reachable EveryoneExecutes: ∀ r ∈ Replica: r.executed = Sequences
/// A view change carries a request that has prepared, and it is executed in the new view.
reachable CarriedOver: ∃ r ∈ Replica:
  r.executed > 0
  ∧ r.view > 0
  ∧ ∃ q ∈ Replica: q.prepared[1] ≠ None ∧ q.prepared[1].value.view = 0 ∧ q.view > 0 ∧ q.committed[1] = None
/// §4.4: in a new view the null request fills the gap before a request that has prepared, and both are executed. (With one
/// sequence number there are no gaps.)
reachable GapFilled: Sequences = 1 ∨ ∃ r ∈ correct(Replica): r.executed > 1 ∧ r.committed[1] = Some(NullRequest)
/// §4.3: a replica that has missed a request catches up by a checkpoint, and knows the reply.
reachable CaughtUp: Sequences < Period ∨ ∃ r ∈ correct(Replica): r.decided[1] = None ∧ sent(Reply { result: 1 } from r)
terminal when ∃ m ∈ Request: client.results[m] ≠ None

/// §4.2, figure 1: three phases, and the client believes two equal answers. r3 takes no part.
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

/// §4.4: r0 and r1 have prepared the request when all suspect the primary. r1, the next one, finds the certificate in the view
/// changes, and the request keeps its number.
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

check default { } expect holds
/// §3 needs n > 3f: with 2 of 4 byzantine replicas two correct ones commit different requests with the same number.
check twoOfFour { byzantine.atOnce = 2 } expect violates Agreement
/// Two sequence numbers: a byzantine primary may leave one out, or give both to the same request.
check gap { Sequences = 2, Requests = 1, byzantine.who = {r0} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, GapFilled
  expect holds
/// A checkpoint after each request, and a byzantine primary in the view after it, which would like to use the number again.
check checkpoints { Period = 1, byzantine.who = {r1} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CaughtUp
  expect holds
/// Two changes of view, the first one to a byzantine primary: the third primary finds certificates of both views, and has to take
/// the later one.
check views { MaxView = 2, byzantine.who = {r1} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CarriedOver
  expect holds
/// Two changes of view, with a byzantine primary in the first view.
check deep { MaxView = 2, byzantine.who = {r0} }
  checks OnePreparedPerView, CommittedForAllViews, ExecutedOnce, ClientIsRight, Agreement, Validity, Integrity, CarriedOver
  expect holds
