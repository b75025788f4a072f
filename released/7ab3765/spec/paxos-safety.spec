/// The theorem about Paxos: valid proposers and valid acceptors → safety. What makes them valid is not said there; it is
/// what Lamport ("Paxos Made Simple", 2001, §2.2) asks of them: P2c of proposers, and of acceptors P1a, by which P2c stays true.
theory PaxosSafety
  cites "Day 49: 高级分布式系统语义分析", "定理 49.1"

type Acceptor
type Number
type Value
/// What a proposer asks the acceptors to accept.
type Proposal = { number: Number, value: Value }

/// The numbers below each number.
state lower: Map<Number, Set<Number>>
/// All proposals that have been made.
state proposed: Set<Proposal>
/// The prepare requests that each acceptor has answered, by their numbers.
state answered: Map<Acceptor, Set<Number>>
/// What each acceptor has accepted, all of it.
state accepted: Map<Acceptor, Set<Proposal>>

/// A number stands for one proposal.
define NumbersAreUnique = ∀ p, q ∈ proposed: p.number = q.number → p.value = q.value

/// What these acceptors have accepted below a number.
define acceptedBelow(number: Number, acceptors: Set<Acceptor>) = {
  q
  for q in proposed
  where q.number ∈ lower[number] ∧ ∃ a ∈ acceptors: q ∈ accepted[a]
}

/// P2c: of some majority, either nobody has accepted anything below the proposal's number, or the proposal has the value of
/// the highest-numbered one that they have accepted there.
define P2c(p: Proposal) = ∃ majority ∈ subsets(Acceptor):
  isQuorum(majority, Acceptor)
  ∧ (∀ q ∈ acceptedBelow(p.number, majority):
       (∀ r ∈ acceptedBelow(p.number, majority): q.number ∉ lower[r.number]) → q.value = p.value)

/// Chosen is what a majority has accepted under one number.
define Chosen = { p for p in proposed where isQuorum({ a for a in Acceptor where p ∈ accepted[a] }, Acceptor) }

axiom ValidProposer: NumbersAreUnique ∧ ∀ p ∈ proposed: P2c(p)

/// P1a: an acceptor accepts what has been proposed, unless it has answered a prepare request with a higher number.
step axiom ValidAcceptor: ∀ a ∈ Acceptor, p ∈ accepted[a]:
  p ∈ proposed ∧ (p ∈ old(accepted[a]) ∨ ∀ n ∈ old(answered[a]): p.number ∉ lower[n])

/// What follows from the two: one value is chosen, if any.
axiom Safety: ∀ p, q ∈ Chosen: p.value = q.value

/// What has been chosen stays so.
step axiom ChosenForEver: old(Chosen) ⊆ Chosen
