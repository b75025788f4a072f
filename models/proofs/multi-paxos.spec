use "../multi-paxos.spec"

/// A proof that Multi-Paxos chooses one value for each slot, for any number of servers, acceptors, slots and rounds, any
/// window, and with any restarts.
///
/// Each slot runs Paxos: a proposal rules out every other value at all lower numbers. What is new is that one phase 1
/// does this for many slots at once. It covers the slots from the server's first unknown one onwards, and that is enough
/// because the log only grows, so the server never proposes in an earlier slot.
model MultiPaxosProof from MultiPaxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.2, §3"

define proposed(n: Number, i: Slot, v: Value) = sent(Accept { number: n, slot: i, value: v })
define proposes(p: Server, n: Number, i: Slot, v: Value) = sent(Accept { number: n, slot: i, value: v } from p)
define voted(a: Acceptor, n: Number, i: Slot, v: Value) = sent(Accepted { number: n, slot: i, value: v } from a)
/// A majority has voted for v with number n, or still may.
define isPossible(n: Number, i: Slot, v: Value) = isQuorum(
  { a for a in Acceptor where voted(a, n, i, v) ∨ a.promised ≤ n }
)

// ------------------------------------------------------------------------------------------ one proposal per number

lemma Started: ∀ p ∈ Server: p.phase ≠ Idle → p.round > 0
/// §2.5: no two servers share a number.
lemma NumbersAreOwned using Started:
  ∀ p ∈ Server, n ∈ Number, i ∈ Slot, v ∈ Value: proposes(p, n, i, v) → ∃ r ∈ 0..p.round-1: n = r * Servers + index(p)
/// With one number, a server moves through the slots and never returns to one.
lemma SlotsAreUsedOnce using Started, NumbersAreOwned:
  ∀ p ∈ Server, n ∈ Number, i ∈ Slot, v ∈ Value:
    proposes(p, n, i, v) ∧ (p.phase = Preparing ∨ (p.phase = Leading ∧ i ≥ p.next)) → n < p.number

// ------------------------------------------------------------------------------------------------ what phase 1 learns

/// `report` is at least as high as every vote of a for slot i below n.
define covers(report: Report, a: Acceptor, n: Int, i: Slot) = ∀ m ∈ Number, v ∈ Value:
  voted(a, m, i, v) ∧ m < n → report ≠ None ∧ m ≤ report.value.number
/// `report`, if there is one, was proposed for slot i below n.
define isGenuine(report: Report, n: Int, i: Slot) =
  report ≠ None → report.value.number < n ∧ proposed(report.value.number, i, report.value.value)
/// Slot i is the first that p has not learned, or a later one.
define isOpen(p: Server, i: Slot) = ∃ j ∈ 1..i: p.log[j] = None

lemma VotesWereAsked: ∀ a ∈ Acceptor, n ∈ Number, i ∈ Slot, v ∈ Value:
  voted(a, n, i, v) → proposed(n, i, v) ∧ n ≤ a.promised
lemma LastVote: ∀ a ∈ Acceptor, i ∈ Slot:
  covers(a.accepted[i], a, a.promised + 1, i) ∧ isGenuine(a.accepted[i], a.promised + 1, i)
lemma SkipsOnlyKnown: ∀ p ∈ Server, first, i ∈ Slot: sent(Prepare { first } from p) ∧ i < first → p.log[i] ≠ None
lemma PromisesAreTrue using LastVote, SkipsOnlyKnown:
  ∀ a ∈ Acceptor, p ∈ Server, n ∈ Number, reports ∈ Map<Slot, Report>:
    sent(Promise { number: n, accepted: reports } from a to p)
      → n ≤ a.promised ∧ ∀ i ∈ Slot: isGenuine(reports[i], n, i) ∧ (isOpen(p, i) → covers(reports[i], a, n, i))
lemma Collected using PromisesAreTrue:
  ∀ p ∈ Server, i ∈ Slot:
    p.phase = Preparing
      → ∧ isGenuine(p.highest[i], p.number, i)
        ∧ ∀ a ∈ p.promises: p.number ≤ a.promised ∧ (isOpen(p, i) → covers(p.highest[i], a, p.number, i))

// ---------------------------------------------------------------------------------------------------------- agreement

/// Acceptors only raise their promises, so what is impossible stays so.
step lemma ChancesShrink: ∀ n ∈ Number, i ∈ Slot, v ∈ Value: isPossible(n, i, v) → old(isPossible(n, i, v))
/// No acceptor of the leader's majority had voted in its remaining slots, so it may propose anything there.
lemma RestIsFree using ChancesShrink, Collected:
  ∀ p ∈ Server, m ∈ Number, i ∈ Slot, v ∈ Value: p.phase = Leading ∧ i ≥ p.next ∧ m < p.number → ¬isPossible(m, i, v)
/// §2.2, P2c: a majority that could choose v shares an acceptor with the leader's majority. That acceptor reported its
/// vote, so the highest report is v itself or a later proposal, which by induction is v too.
lemma ProposalsAreSafe using ChancesShrink, Collected, RestIsFree, VotesWereAsked, OneProposalPerNumber:
  ∀ m, n ∈ Number, i ∈ Slot, v, w ∈ Value: proposed(n, i, w) ∧ m < n ∧ isPossible(m, i, v) → v = w
lemma LearnedIsChosen: ∀ p ∈ Server, i ∈ Slot: p.log[i] ≠ None → ∃ n ∈ Number: chosen(n, i, p.log[i].value)

proof default { AskOnce = False, restart.total = any }
  proves OneProposalPerNumber using Started, NumbersAreOwned, SlotsAreUsedOnce
  proves P2b using ProposalsAreSafe
  proves Agreement using LearnedIsChosen, P2b, VotesWereAsked, OneProposalPerNumber
  proves SameSequence using Agreement
  proves PromisesAreKept, Integrity
  proves noModelError using Started

check default { Acceptors = 1, Rounds = 2 } expect holds
