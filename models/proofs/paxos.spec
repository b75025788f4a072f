use "../paxos.spec"

/// A proof that Paxos chooses one value, for any number of acceptors, proposers, learners, values and rounds, and with
/// any restarts.
///
/// A number has one proposal. Before it proposes, a proposer has promises from a majority, which will cast no more votes
/// below its number, and it knows their highest vote. So no other value can be chosen with a lower number.
model PaxosProof from Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"
  cites "Day 49: 高级分布式系统语义分析", "定理 49.1"

define voted(a: Acceptor, n: Number, v: Value) = sent(Accepted { number: n, value: v } from a)
/// Acceptor a has voted for (n, v), or still may.
define mayVote(a: Acceptor, n: Number, v: Value) = voted(a, n, v) ∨ a.promised ≤ n
/// `report` is at least as high as every vote of a below n.
define covers(report: Report, a: Acceptor, n: Int) = ∀ m ∈ Number, v ∈ Value:
  voted(a, m, v) ∧ m < n → report ≠ None ∧ m ≤ report.value.number
/// `report` is empty, or a proposal that was made with a number below n.
define isProposal(report: Report, n: Int) =
  report ≠ None → report.value.number < n ∧ sent(Accept { number: report.value.number, value: report.value.value })
define isWanted(v: Value) = ∃ p ∈ Proposer: p.round > 0 ∧ p.wanted = v

// ------------------------------------------------------------------------------------------ one proposal per number

lemma Started: ∀ p ∈ Proposer: p.phase = Preparing → p.round > 0
/// Only its owner proposes with a number, and it has then finished phase 1 of that round for good.
lemma NumbersAreOwned using Started:
  ∀ p, q ∈ Proposer, n ∈ Number, r ∈ 1..Rounds:
    sent(Accept { number: n } from p) ∧ n = (r - 1) * Proposers + index(q)
      → p = q ∧ r ≤ p.round ∧ (r = p.round → p.phase ≠ Preparing)

// ---------------------------------------------------------------------------------------------- what phase 1 learns

lemma VotesWereAsked: ∀ a ∈ Acceptor, n ∈ Number, v ∈ Value:
  voted(a, n, v) → sent(Accept { number: n, value: v }) ∧ n ≤ a.promised
/// An acceptor remembers its highest vote.
lemma LastVote using VotesWereAsked:
  ∀ a ∈ Acceptor: covers(a.accepted, a, a.promised + 1) ∧ isProposal(a.accepted, a.promised + 1)
/// A promise stays true, because its sender casts no more votes below its number.
lemma PromisesAreTrue using VotesWereAsked, LastVote:
  ∀ a ∈ Acceptor, n ∈ Number, report ∈ Report:
    sent(Promise { number: n, accepted: report } from a) → n ≤ a.promised ∧ covers(report, a, n) ∧ isProposal(report, n)
/// So the highest report is at least as high as every earlier vote of the acceptors that have promised.
lemma Collected using PromisesAreTrue:
  ∀ p ∈ Proposer:
    p.phase = Preparing
      → isProposal(p.highest, p.number) ∧ ∀ a ∈ p.promises: p.number ≤ a.promised ∧ covers(p.highest, a, p.number)

// -------------------------------------------------------------------------------------------------- one chosen value

/// Once w is proposed, no majority can choose another value with a lower number m. Above the highest report, the
/// promises rule that out. At it, the only proposal is for w. Below it, this lemma holds of the reported proposal.
lemma ProposalsAreSafe using OneProposalPerNumber, VotesWereAsked, Collected:
  ∀ m, n ∈ Number, v, w ∈ Value:
    sent(Accept { number: n, value: w }) ∧ m < n ∧ v ≠ w → ¬isQuorum({ a for a in Acceptor where mayVote(a, m, v) })
lemma DecidedIsChosen: ∀ l ∈ Learner: l.decided ≠ None → ∃ n ∈ Number: chosen(n, l.decided.value)
/// A proposer proposes its own value, or that of an earlier proposal.
lemma ProposalsAreWanted using Started, Collected: ∀ v ∈ Value: sent(Accept { value: v }) → isWanted(v)

proof default { restart.total = any }
  proves OneProposalPerNumber using Started, NumbersAreOwned
  proves P2b using ProposalsAreSafe
  proves Agreement using OneProposalPerNumber, P2b, VotesWereAsked, DecidedIsChosen
  proves Integrity using OneProposalPerNumber, P2b, VotesWereAsked, DecidedIsChosen
  proves Validity using VotesWereAsked, DecidedIsChosen, ProposalsAreWanted
  proves Safety using OneProposalPerNumber, P2b
  proves ValidAcceptor using VotesWereAsked, PromisesAreTrue
  proves noModelError using Started
  proves PromisesAreKept, ChosenForEver

check default { Acceptors = 2, Learners = 1 } expect holds
