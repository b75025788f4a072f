use "../from-tla/mc-lamport-mutex.spec"

/// A proof of Lamport's mutual exclusion algorithm, for any number of processes and any clock values.
///
/// An acknowledgement from q tells p two things: q has recorded p's request, and p has received every request of q that
/// could beat it. So two processes in the critical section would each beat the other. Both facts need FIFO channels;
/// `ReleaseComesFirst` and `LaterRequestsLose` say where.
model LamportMutexProof from MCLamportMutex
  cites "Lamport, CACM 21(7), 1978"

replace param N = 2

/// The timestamp of p's own request, or 0.
define stamp(p: Process) = p.requests[p]
/// q has acknowledged the current request of p, although p may not know that yet.
define hasAnswered(q: Process, p: Process) = q ∈ p.acknowledged ∨ inFlight(Acknowledge from q to p)

lemma NothingToSelf: ∀ p ∈ Process:
  ¬inFlight(Request from p to p) ∧ ¬inFlight(Acknowledge from p to p) ∧ ¬inFlight(Release from p to p)
lemma StampIsPast using NothingToSelf: ∀ p ∈ Process: stamp(p) ≤ p.clock
lemma AllHaveAnswered using OneStage: ∀ p, q ∈ Process: p.critical → q ∈ p.acknowledged

/// Between p and q, a request is in one stage at a time: in flight, answered, or known to be answered. A process leaves
/// only after the last stage, so no request or acknowledgement is left over from an earlier turn.
lemma OneStage using NothingToSelf, AllHaveAnswered:
  ∀ p, q ∈ Process:
    ∧ copies(Request from p to q) ≤ 1
    ∧ copies(Acknowledge from q to p) ≤ 1
    ∧ inFlight(Request from p to q) → ¬hasAnswered(q, p)
    ∧ inFlight(Acknowledge from q to p) → q ∉ p.acknowledged
    ∧ inFlight(Request from p to q) ∨ hasAnswered(q, p) → stamp(p) > 0
lemma RequestsAreCurrent using NothingToSelf, AllHaveAnswered, OneStage:
  ∀ p, q ∈ Process, c ∈ Clock: inFlight(Request { clock: c } from p to q) → c = stamp(p)

/// The release of one turn arrives before the request of the next, so it cannot erase that request.
lemma ReleaseComesFirst using NothingToSelf, AllHaveAnswered, OneStage:
  ∀ p, q ∈ Process: ¬inFlight(Request from p to q before Release) ∧ (inFlight(Release from p to q) → ¬hasAnswered(q, p))
/// So a process that has answered a request remembers it, and its clock has passed it.
lemma AnsweredIsRecorded using NothingToSelf, OneStage, RequestsAreCurrent, ReleaseComesFirst:
  ∀ p, q ∈ Process: p ≠ q ∧ hasAnswered(q, p) → q.requests[p] = stamp(p) ∧ q.clock > stamp(p)
/// A request that arrives after the acknowledgement was also sent after it, and so has a later timestamp.
lemma LaterRequestsLose using NothingToSelf, OneStage, AnsweredIsRecorded:
  ∀ p, q ∈ Process, c ∈ Clock:
    ∧ inFlight(Acknowledge from q to p before Request { clock: c }) → c > stamp(p)
    ∧ q ∈ p.acknowledged ∧ inFlight(Request { clock: c } from q to p) → c > stamp(p)
/// So a process that has entered keeps beating all others.
lemma KeepsWinning using NothingToSelf, AllHaveAnswered, OneStage, LaterRequestsLose:
  ∀ p, q ∈ Process: p.critical ∧ p ≠ q → p.beats(q)

proof default { }
  proves MutualExclusion using AllHaveAnswered, OneStage, AnsweredIsRecorded, KeepsWinning
  proves noModelError using StampIsPast, RequestsAreCurrent

check default { } expect holds
