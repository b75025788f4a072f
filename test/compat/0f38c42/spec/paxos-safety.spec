/// The theorem about Paxos: valid proposers and valid acceptors → safety. What makes them valid is not said there; it is
/// what Lamport ("Paxos Made Simple", 2001, §2.2) asks of them.
theory PaxosSafety
  cites "Day 49: 高级分布式系统语义分析", "定理 49.1"

type Acceptor
type Number
type Value
/// What a proposer asks the acceptors to accept.
type Proposal = { number: Number, value: Value }

/// All proposals that have been made.
state proposed: Set<Proposal>
/// What each acceptor has accepted, all of it.
state accepted: Map<Acceptor, Set<Proposal>>

/// A number stands for one proposal.
define NumbersAreUnique = ∀ p, q ∈ proposed: p.number = q.number → p.value = q.value

/// Nothing is accepted that nobody has proposed.
define AcceptedWasProposed = ∀ a ∈ Acceptor: accepted[a] ⊆ proposed

/// Chosen is what a majority has accepted under one number.
define Chosen = { p for p in proposed where isQuorum({ a for a in Acceptor where p ∈ accepted[a] }, Acceptor) }

axiom ValidProposer: NumbersAreUnique

axiom ValidAcceptor: AcceptedWasProposed

/// One value is chosen, if any. The two axioms above see to it that the left side is no excuse.
axiom Safety: NumbersAreUnique ∧ AcceptedWasProposed → ∀ p, q ∈ Chosen: p.value = q.value

/// What has been chosen stays so.
step axiom ChosenForEver: old(Chosen) ⊆ Chosen
