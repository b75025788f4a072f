use "../paxos-stable-leader.spec"

/// A proof that Paxos with a stable leader terminates, for any number of acceptors, proposers, learners and rounds, if
/// only a minority of the acceptors crashes.
///
/// Rounds, promises and the set of messages only grow, so the proposers and acceptors come to rest. By then there is a
/// leader, and no acceptor that is up has promised a higher number, or the leader would retry. So all of them have
/// answered its prepare request and accepted its proposal. They are a majority, so every learner can decide.
model PaxosStableLeaderProgress from PaxosStableLeader
  cites "Lamport, Paxos Made Simple, 2001", "§2.4"

/// The maximum number of acceptors that crash. None of them restarts.
param Crashes = 1
assume 2 * Crashes < Acceptors
assume Rounds ≥ 1

// --------------------------------------------------------------------------------------------------- a majority is up

lemma FewAreDown: len(up(Acceptor)) ≥ Acceptors - Crashes
lemma MajorityIsUp using FewAreDown: isQuorum(up(Acceptor))

// ------------------------------------------------------------------------------------------ each number has one owner

define numberOf(p: Proposer, r: Int) = (r - 1) * Proposers + index(p)

lemma Started: ∀ p ∈ Proposer: p.phase ≠ Idle → p.round > 0
/// Only its owner uses a number, and not before the round to which it belongs.
lemma PreparesAreOwned: ∀ p, q ∈ Proposer, n ∈ Number, r ∈ 1..Rounds:
  sent(Prepare { number: n } from p) ∧ n = numberOf(q, r) → p = q ∧ r ≤ p.round
lemma AcceptsAreOwned using Started:
  ∀ p, q ∈ Proposer, n ∈ Number, r ∈ 1..Rounds:
    sent(Accept { number: n } from p) ∧ n = numberOf(q, r) → p = q ∧ r ≤ p.round ∧ (r = p.round → p.phase ≠ Preparing)
/// So a new round has a number that no acceptor has promised yet.
lemma NoEarlyPromise using PreparesAreOwned, AcceptsAreOwned:
  ∀ a ∈ Acceptor, p ∈ Proposer, r ∈ 1..Rounds: a.promised = numberOf(p, r) → r ≤ p.round
/// A number has one proposal, so an acceptor cannot alternate between two values.
lemma AcceptedWasProposed: ∀ a ∈ Acceptor: match a.accepted {
  Some(last): last.number ≤ a.promised ∧ sent(Accept { number: last.number, value: last.value }),
  None: True
}

// ------------------------------------------------------------------------------------ nothing preempts the last round

/// Only the leader reaches the last round. No number in use exceeds its own then, so it needs no further round.
lemma LastRoundIsLeaders: ∀ p ∈ Proposer: p.round = Rounds → leader = Some(p) ∧ p.phase ≠ Idle
lemma RequestsAreBounded: ∀ p ∈ Proposer, n ∈ Number:
  sent(Prepare { number: n } from p) ∨ sent(Accept { number: n } from p) → n ≤ p.number
lemma PromisesAreBounded using RequestsAreBounded:
  ∀ a ∈ Acceptor: a.promised > 0 → ∃ p ∈ Proposer: a.promised ≤ p.number

// -------------------------------------------------------------------------------------------------- a round can go on

process Proposer {
  /// The value in its latest accept request.
  ghost offer: Value = Value[1]
  after accept { offer := if highest = None then wanted else highest.value.value }
}

/// The messages of a proposer's current phase have been sent.
lemma PrepareWasSent: ∀ p ∈ Proposer, a ∈ Acceptor: p.phase = Preparing → sent(Prepare { number: p.number } from p to a)
lemma PromiseWasSent using Started, PreparesAreOwned, AcceptsAreOwned, NoEarlyPromise:
  ∀ p ∈ Proposer, a ∈ Acceptor:
    p.phase = Preparing ∧ a.promised = p.number → sent(Promise { number: p.number } from a to p)
lemma AcceptWasSent: ∀ p ∈ Proposer, a ∈ Acceptor:
  p.phase = Accepting → sent(Accept { number: p.number, value: p.offer } from p to a)

define hasVote(l: Learner, a: Acceptor, p: Proposer) = sent(Accepted { number: p.number, value: p.offer } from a to l)

/// Each phase has the answers of a majority, or else lacks the answer of an acceptor that is up.
lemma PhaseOneGoesOn using MajorityIsUp:
  ∀ p ∈ Proposer: p.phase = Preparing → isQuorum(p.promises) ∨ ∃ a ∈ up(Acceptor): a ∉ p.promises
lemma PhaseTwoGoesOn using MajorityIsUp:
  ∀ p ∈ Proposer, l ∈ Learner:
    p.phase = Accepting ∧ l.decided = None
      → ∃ a ∈ up(Acceptor): hasVote(l, a, p) → l.acceptedByMajority(p.number, p.offer)

proof default { crash.total = any, crash.atOnce = Crashes }
  proves OneProposalPerNumber using Started, AcceptsAreOwned
  proves LeaderCanRetry using LastRoundIsLeaders, PromisesAreBounded
  proves noModelError using Started, LeaderCanRetry
  proves Termination using PhaseOneGoesOn, PhaseTwoGoesOn, Started, LeaderCanRetry, OneProposalPerNumber,
    AcceptedWasProposed, PrepareWasSent, PromiseWasSent, AcceptWasSent

check default { Acceptors = 2, Crashes = 0 } expect holds
