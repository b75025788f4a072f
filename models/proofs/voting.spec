use "../voting.spec"

/// A proof that Voting implements Consensus, for any number of acceptors, ballots and values.
///
/// An acceptor votes for a value only if no other value can be chosen in a lower ballot. That stays true, because
/// promises are never taken back. So of two chosen values, the one in the higher ballot equals the other.
model VotingProof from Voting
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"

/// Acceptor a has voted for v in ballot b, or still may.
define mayVote(a: Acceptor, b: Ballot, v: Value) = a.votedFor(b, v) ∨ a.promised ≤ b

/// Once there is a vote for v, no majority can choose another value in a lower ballot.
lemma VotesAreSafe: ∀ a ∈ Acceptor, b, c ∈ Ballot, v, w ∈ Value:
  a.votedFor(b, v) ∧ c < b ∧ w ≠ v → ¬isQuorum({ x for x in Acceptor where mayVote(x, c, w) })
/// Within one ballot, all votes agree. Between ballots, the votes of the higher one are safe.
lemma OneChosen using OneValueInABallot, VotesAreSafe:
  ∀ b, c ∈ Ballot, v, w ∈ Value: chosenAt(b, v) ∧ chosenAt(c, w) → v = w

proof default { }

check default { } expect holds
