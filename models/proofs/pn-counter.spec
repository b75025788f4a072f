use "../pn-counter.spec"

/// A proof that the PN-counter counts every update exactly once, for any number of replicas and any amounts, and with
/// any restarts, loss, duplication and partitions.
///
/// Only replica q raises entry q, and all others copy it. So the owners' entries add up to the true count, and no
/// replica is ahead of them. A replica that has acknowledged q's current version is not behind in entry q either.
model PnCounterProof from PnCounter
  cites "Shapiro, Preguiça, Baquero & Zawirski, A comprehensive study of CRDTs, INRIA RR-7506, 2011", "§3.1.3"

process Replica {
  /// The totals of this replica's own increments and decrements.
  ghost raised: Tally = 0
  ghost lowered: Tally = 0
  /// The highest version that this replica has sent, and the lowest that it can send with all its own updates.
  ghost announced: Tally = 0
  ghost needed: Tally = 0

  after send { announced := max(announced, min(versionOf(P, N), MaxCount)) }
  after answer { raised := P[self]; lowered := N[self]; needed := min(announced + 1, MaxCount) }
}

// ----------------------------------------------------------------------------------------------- no replica is ahead

define isPast(plus: Vector, less: Vector) = ∀ q ∈ Replica: plus[q] ≤ q.raised ∧ less[q] ≤ q.lowered

lemma StatesArePast using ReplicasArePast, OwnersKnow:
  ∀ plus, less ∈ Vector: inFlight(State { P: plus, N: less }) → isPast(plus, less)
lemma ReplicasArePast using StatesArePast, OwnersKnow: ∀ r ∈ Replica: isPast(r.P, r.N)
/// So a merge leaves the replica's own entries as they are.
lemma OwnersKnow using StatesArePast: ∀ q ∈ Replica: q.P[q] = q.raised ∧ q.N[q] = q.lowered

lemma IncrementsAddUp using OwnersKnow: sum(q.raised for q in Replica) = added
lemma DecrementsAddUp using OwnersKnow: sum(q.lowered for q in Replica) = removed
lemma ValuesAddUp using OwnersKnow: sum(q.raised - q.lowered for q in Replica) = added - removed
lemma VersionsAddUp using OwnersKnow: sum(q.raised + q.lowered for q in Replica) = added + removed

lemma NoExtraIncrement using ReplicasArePast, IncrementsAddUp: ∀ r ∈ Replica: sum(r.P[q] for q in Replica) ≤ added
lemma NoExtraDecrement using ReplicasArePast, DecrementsAddUp: ∀ r ∈ Replica: sum(r.N[q] for q in Replica) ≤ removed

// ---------------------------------------------------------------------------------------- no quiet replica is behind

/// These two lemmas show that `MaxCount` never cuts off `announced` or `needed`.
lemma VersionsFit using ReplicasArePast, VersionsAddUp: ∀ r ∈ Replica: versionOf(r.P, r.N) ≤ added + removed
lemma AnnouncedFits using VersionsFit: added + removed ≤ MaxCount ∧ ∀ r ∈ Replica: r.announced ≤ added + removed
/// A merge never lowers a version, and an update raises it above all that were sent.
lemma VersionsGrow: ∀ r ∈ Replica: max(r.announced, r.needed) ≤ versionOf(r.P, r.N)

/// Replica r has reached version v. Unless r has made an update since, these vectors have all updates of r.
define vouches(v: Int, r: Replica, plus: Vector, less: Vector) =
  v ≤ r.announced ∧ (v ≥ r.needed → plus[r] ≥ r.raised ∧ less[r] ≥ r.lowered)

/// A version keeps that meaning on its way to a peer, back, and into `acked`, which a restart resets to 0.
lemma StatesVouch using OwnersKnow, VersionsFit, AnnouncedFits:
  ∀ r ∈ Replica, plus, less ∈ Vector:
    inFlight(State { P: plus, N: less } from r) → vouches(versionOf(plus, less), r, plus, less)
lemma AcksVouch using AnnouncedFits, StatesVouch:
  ∀ r, q ∈ Replica, v ∈ Tally: inFlight(Ack { version: v } from q to r) → vouches(v, r, q.P, q.N)
lemma AckedVouches using AnnouncedFits, AcksVouch:
  ∀ r, q ∈ Replica: vouches(r.acked[q], r, q.P, q.N) ∧ vouches(0, r, q.P, q.N)

lemma QuietIsComplete using ReplicasArePast, OwnersKnow, VersionsGrow, AckedVouches:
  isQuiet → ∀ r, q ∈ Replica: q.P[r] = r.raised ∧ q.N[r] = r.lowered

proof default { restart.total = any, duplication.total = any, partition.total = any }
  proves Monotonic
  proves NothingCountsTwice using NoExtraIncrement, NoExtraDecrement
  proves Exact using ValuesAddUp, QuietIsComplete

remove Linearizable because "it needs coordination"

check default { MaxCount = 2 } expect holds
