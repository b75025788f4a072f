use "consensus.spec"

/// The abstract voting algorithm: acceptors vote in numbered ballots so that at most one value is chosen. Acceptors
/// read each other's votes and promises directly here. Paxos implements that with messages.
model Voting
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"
  cites "Voting.tla", "tlaplus/Examples, specifications/PaxosHowToWinATuringAward"

param Acceptors = 3
param Ballots = 2
param Values = 2

type Value = symmetric v[1..Values]
type Ballot = 1..Ballots
type Ballot0 = 0..Ballots  // 0 is lower than every ballot
type Vote = { ballot: Ballot, value: Value }

process Acceptor as a[1..Acceptors] {
  shared votes: Set<Vote> = {}
  /// The acceptor has promised not to vote in any ballot lower than this.
  shared promised: Ballot0 = 0

  define votedFor(b: Ballot, v: Value) = { ballot: b, value: v } ∈ votes
  define silentAt(b: Ballot) = ∀ v ∈ Value: ¬votedFor(b, v)

  action promise(b in Ballot) when b > promised { promised := b }

  /// An acceptor votes at most once per ballot, all votes in a ballot are for the same value, and that value is safe at the ballot.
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

/// Q shows that no other value has been or can be chosen below ballot b: every acceptor in Q has promised not to vote
/// below b, and the latest vote cast below b by any of them, if there is one, was for v.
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

/// The ballots are bounded, so any state may be final.
terminal when True

check default { } expect holds
check three { Ballots = 3 } expect holds
/// With four acceptors, two are not a majority.
check four { Acceptors = 4 } expect holds
