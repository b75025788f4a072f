use "../pbft.spec"

/// A proof that PBFT's correct replicas agree, for any f, with 3f + 1 replicas of which up to f are Byzantine. It covers
/// any number of views, sequence numbers and requests, and checkpoints at any interval.
///
/// Everything rests on one fact: two sets of 2f + 1 replicas share a correct one. Within a view, that replica endorses
/// one request for each sequence number. Across views, it tells the new primary of any request that may have committed.
model PbftProof from Pbft
  cites "Castro & Liskov, OSDI 1999", "§4.5.1"

// Unlike `sent`, `inFlight` is true only of messages that correct replicas have really sent.
define prepares(q: Replica, v: View, n: Sequence, x: Ordered) =
  inFlight(Prepare { view: v, sequence: n, request: x } from q)
define commits(q: Replica, v: View, n: Sequence, x: Ordered) =
  inFlight(Commit { view: v, sequence: n, request: x } from q)

process Replica {
  /// For each view, the requests that this replica has proposed as the primary, or accepted as a backup.
  ghost endorsed: Map<View, Order> = { v: { n: None for n in Sequence } for v in View }
  /// The checkpoint in its view-change message for each view, and the view in which it committed each number.
  ghost reportedStable: Map<View, Mark> = { v: 0 for v in View }
  ghost decidedIn: Map<Sequence, View> = { n: 0 for n in Sequence }

  after prePrepare { endorsed[view][n] := preprepared[n] }
  after on PrePrepare { endorsed[view][msg.sequence] := Some(msg.request) }
  after startView { endorsed[view] := preprepared }
  after on NewView { endorsed[view] := preprepared }
  after suspect { reportedStable[view] := stable }
  after commit { decidedIn[n] := view }
}

lemma FewAreByzantine: len(byzantine(Replica)) ≤ F

// ---------------------------------------------------------------------------------------------------- within a view

define endorses(q: Replica, v: View, n: Sequence, x: Ordered) = byzantine(q) ∨ q.endorsed[v][n] = Some(x)

define hasJoined(q: Replica, v: View) = v < q.view ∨ (v = q.view ∧ q.active)

/// A number that a replica has filled stays filled until the replica leaves the view, or a checkpoint passes the number.
lemma NumbersStayTaken: ∀ q ∈ Replica, v ∈ View, n ∈ Sequence:
  q.endorsed[v][n] ≠ None → hasJoined(q, v) ∧ (v < q.view ∨ n ≤ q.stable ∨ q.preprepared[n] ≠ None)
/// So no endorsement is overwritten, and each message that a correct replica has sent stays backed by one.
lemma PrePreparesAreEndorsed using NumbersStayTaken:
  ∀ q ∈ Replica, v ∈ View, n ∈ Sequence, x ∈ Ordered:
    inFlight(PrePrepare { view: v, sequence: n, request: x } from q) → hasJoined(q, v) ∧ q.endorsed[v][n] = Some(x)
lemma NewViewsAreEndorsed using NumbersStayTaken:
  ∀ q ∈ Replica, v ∈ View, order ∈ Order, n ∈ Sequence:
    inFlight(NewView { view: v, ordered: order } from q)
      → hasJoined(q, v) ∧ (order[n] ≠ None → q.endorsed[v][n] = order[n])
lemma PreparesAreEndorsed using NumbersStayTaken, PrePreparesAreEndorsed, NewViewsAreEndorsed:
  ∀ q ∈ Replica, v ∈ View, n ∈ Sequence, x ∈ Ordered:
    prepares(q, v, n, x) → hasJoined(q, v) ∧ q.endorsed[v][n] = Some(x) ∧ endorses(primaryOf(v), v, n, x)

/// One of a certificate's 2f backups is correct.
lemma SomeBackupIsCorrect using FewAreByzantine:
  ∀ v ∈ View, n ∈ Sequence, x ∈ Ordered: hasPrepared(v, n, x) → ∃ q ∈ correct(Replica): prepares(q, v, n, x)
/// That backup has seen the primary's endorsement, which makes 2f + 1.
lemma CertificatesAreQuorums using SomeBackupIsCorrect, PreparesAreEndorsed:
  ∀ v ∈ View, n ∈ Sequence, x ∈ Ordered:
    hasPrepared(v, n, x) → len({ q for q in Replica where endorses(q, v, n, x) }) ≥ 2 * F + 1
/// So two certificates share a correct replica, which has endorsed one request.
lemma OneCertificate using FewAreByzantine, CertificatesAreQuorums:
  ∀ v ∈ View, n ∈ Sequence, x, y ∈ Ordered: hasPrepared(v, n, x) ∧ hasPrepared(v, n, y) → x = y
step lemma CertificatesLast: ∀ v ∈ View, n ∈ Sequence, x ∈ Ordered: old(hasPrepared(v, n, x)) → hasPrepared(v, n, x)
lemma CommitsAreCertified using CertificatesLast:
  ∀ q ∈ Replica, v ∈ View, n ∈ Sequence, x ∈ Ordered: commits(q, v, n, x) → hasPrepared(v, n, x)
lemma PreparedIsCertified using CertificatesLast:
  ∀ p ∈ Replica, n ∈ Sequence, x ∈ Ordered, v ∈ View:
    p.prepared[n] = Some({ view: v, request: x }) → hasPrepared(v, n, x)

// ----------------------------------------------------------------------------------------------------- across views

/// 2f + 1 replicas have sent a commit for x in view v, or still may.
define mayCommit(v: View, n: Sequence, x: Ordered) =
  len({ q for q in Replica where byzantine(q) ∨ commits(q, v, n, x) ∨ q.view ≤ v }) ≥ 2 * F + 1

/// Replicas never return to a view, so what cannot commit stays so.
step lemma ChancesShrink: ∀ v ∈ View, n ∈ Sequence, x ∈ Ordered: mayCommit(v, n, x) → old(mayCommit(v, n, x))
/// A replica keeps the certificate for a commit until it has a later one, or a checkpoint passes the number.
lemma CommitsAreRemembered: ∀ q ∈ Replica, v ∈ View, n ∈ Sequence, x ∈ Ordered:
  commits(q, v, n, x) → v ≤ q.view ∧ (n ≤ q.stable ∨ (q.prepared[n] ≠ None ∧ v ≤ q.prepared[n].value.view))
lemma ViewChangesArePast: ∀ q ∈ Replica, w ∈ View, s ∈ Mark:
  inFlight(ViewChange { view: w, stable: s } from q) → w ≤ q.view ∧ s = q.reportedStable[w]
/// So its view-change messages report that certificate.
lemma CommitsAreReported using CommitsAreRemembered, ViewChangesArePast:
  ∀ q ∈ Replica, v, w ∈ View, n ∈ Sequence, x ∈ Ordered, claim ∈ Prepared:
    commits(q, v, n, x) ∧ inFlight(ViewChange { view: w, prepared: claim } from q) ∧ v < w ∧ q.reportedStable[w] < n
      → claim[n] ≠ None ∧ v ≤ claim[n].value.view
/// Two sets of 2f + 1 among 3f + 1 replicas have f + 1 in common.
lemma QuorumsMeet using FewAreByzantine:
  ∀ voters ∈ subsets(Replica), v ∈ View, n ∈ Sequence, x ∈ Ordered:
    len(voters) ≥ 2 * F + 1 ∧ mayCommit(v, n, x) → ∃ q ∈ voters: correct(q) ∧ (commits(q, v, n, x) ∨ q.view ≤ v)
/// So the replicas that justify a new view share a correct one with those that may commit x. It has left view v, so
/// it did send its commit, and it reports a certificate from v or later. By induction, the latest certificate is for x.
/// The new view therefore starts with x at n, which leaves no room for another request.
lemma NewViewsKeepCommits using ChancesShrink, QuorumsMeet, ViewChangesArePast, CommitsAreReported, CommitsAreCertified,
    OneCertificate, LaterCertificatesAgree:
  ∀ p ∈ Replica, v ∈ View, n ∈ Sequence, x ∈ Ordered:
    mayCommit(v, n, x)
      → ∧ p.active ∧ v < p.view ∧ n > p.stable → p.preprepared[n] ≠ None
        ∧ ∀ w ∈ View: v < w ∧ p.endorsed[w][n] ≠ None → p.endorsed[w][n] = Some(x)
lemma LaterCertificatesAgree using SomeBackupIsCorrect, PreparesAreEndorsed, NewViewsKeepCommits:
  ∀ v, w ∈ View, n ∈ Sequence, x, y ∈ Ordered: hasPrepared(w, n, y) ∧ v < w ∧ mayCommit(v, n, x) → x = y

// ------------------------------------------------------------------------------------------------------- agreement

/// Two decisions in one view have certificates in that view. Otherwise the later certificate agrees with the earlier commit.
lemma DecisionsHadQuorums: ∀ p ∈ Replica, n ∈ Sequence:
  p.decided[n] ≠ None → hasCommitted(p.decidedIn[n], n, p.decided[n].value)
lemma CommittedMayCommit using FewAreByzantine, CommitsAreCertified:
  ∀ v ∈ View, n ∈ Sequence, x ∈ Ordered: hasCommitted(v, n, x) → hasPrepared(v, n, x) ∧ mayCommit(v, n, x)

proof default { }
  proves OnePreparedPerView using PreparedIsCertified, OneCertificate
  proves Agreement using DecisionsHadQuorums, CommittedMayCommit, OneCertificate, LaterCertificatesAgree

check default { Requests = 1 } expect holds
