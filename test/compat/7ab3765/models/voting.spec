use "consensus.spec"

/// Voting: acceptors vote in numbered ballots, in such a way that only one value can ever be chosen. How an acceptor knows
/// what the others have done and will never do is left open; Paxos is one way to know it.
model Voting
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"
  cites "Voting.tla", "tlaplus/Examples, specifications/PaxosHowToWinATuringAward"

param Acceptors = 3
param Ballots = 2
param Values = 2

type Value = symmetric v[1..Values]
type Ballot = 1..Ballots
type Ballot0 = 0..Ballots  // 0 is below every ballot
type Vote = { ballot: Ballot, value: Value }

process Acceptor as a[1..Acceptors] {
  shared votes: Set<Vote> = {}
  /// It has promised to cast no vote below this ballot.
  shared promised: Ballot0 = 0

  define votedFor(b: Ballot, v: Value) = { ballot: b, value: v } ∈ votes
  define silentAt(b: Ballot) = ∀ v ∈ Value: ¬votedFor(b, v)

  action promise(b in Ballot) when b > promised { promised := b }

  /// One vote a ballot; everybody who votes in a ballot votes for the same value; and the value is safe there.
  action vote(b in Ballot, v in Value)
      when ∧ b ≥ promised
           ∧ silentAt(b)
           ∧ (∀ a ∈ Acceptor, w ∈ Value: a.votedFor(b, w) → w = v)
           ∧ (∃ Q ∈ quorums: showsSafeAt(Q, b, v)) {
    insert { ballot: b, value: v } into votes
    promised := b
  }
}

define quorums = { Q for Q in subsets(Acceptor) where isQuorum(Q) }

/// No other value has been chosen below this ballot, or ever will be: nobody in Q votes there any more, and the latest vote
/// that somebody in Q has cast was for this value.
define showsSafeAt(Q: Set<Acceptor>, b: Ballot, v: Value) =
  (∀ a ∈ Q: a.promised ≥ b)
  ∧ (∃ c ∈ Ballot0:
       ∧ c < b
       ∧ (c = 0 ∨ ∃ a ∈ Q: a.votedFor(c, v))
       ∧ (∀ d ∈ Ballot, a ∈ Q: c < d ∧ d < b → a.silentAt(d)))

define chosenAt(b: Ballot, v: Value) = ∃ Q ∈ quorums: ∀ a ∈ Q: a.votedFor(b, v)

refines Consensus with { chosen = { v for v in Value where ∃ b ∈ Ballot: chosenAt(b, v) } }

invariant OneValueInABallot: ∀ a, c ∈ Acceptor, b ∈ Ballot, v, w ∈ Value: a.votedFor(b, v) ∧ c.votedFor(b, w) → v = w
reachable Chosen: ∃ b ∈ Ballot, v ∈ Value: chosenAt(b, v)

/// Ballots come to an end.
terminal when True

check default { } expect holds
check three { Ballots = 3 } expect holds
