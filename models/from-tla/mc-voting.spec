/// The abstract voting algorithm: acceptors read each other's state and vote in numbered ballots so that at most one
/// value is chosen. Translated from Voting.tla with the configuration MCVoting.cfg, with the same states.
model MCVoting
  cites "Voting.tla, MCVoting.tla", "tlaplus/Examples, specifications/PaxosHowToWinATuringAward"

// Ballot = 0..2; Acceptor = {a1, a2, a3}; Value = {v1, v2}; Quorum is every pair of acceptors
param MaxBallot = 2
param Values = 2
type Ballot = 0..MaxBallot
type Value = symmetric v[1..Values]
type Quorum = Set<Acceptor>
type Vote = { ballot: Ballot, value: Value }
define quorums = { Q for Q in subsets(Acceptor) where len(Q) = 2 }

// These types replace TypeOK. Ballot -1 becomes None.
process Acceptor as a[1..3] {
  shared votes: Set<Vote> = {}
  shared promised: Option<Ballot> = None  // maxBal

  define below(b: Ballot) = match promised { None: True, Some(p): p < b }  // maxBal[a] < b
  define atMost(b: Ballot) = match promised { None: True, Some(p): p ≤ b }  // maxBal[a] <= b
  define votedFor(b: Ballot, v: Value) = { ballot: b, value: v } ∈ votes  // VotedFor
  define silentAt(b: Ballot) = ∀ v ∈ Value: ¬votedFor(b, v)  // DidNotVoteAt
  define cannotVoteAt(b: Ballot) = ¬atMost(b) ∧ silentAt(b)  // CannotVoteAt

  // IncreaseMaxBal(a, b)
  action promise(b in Ballot) when below(b) { promised := Some(b) }

  // VoteFor(a, b, v). TLC generates a step for each quorum and each witness of the existential quantifiers in ShowsSafeAt,
  // whereas Lockstep generates one. TLC reports 41017 generated states, and this model has 26905 transitions.
  action vote(b in Ballot, v in Value)
      when ∧ atMost(b)
           ∧ (∀ m ∈ votes: m.ballot ≠ b)
           ∧ (∀ c ∈ Acceptor ∖ {self}: ∀ m ∈ c.votes: m.ballot = b → m.value = v)
           ∧ (∃ Q ∈ quorums: showsSafeAt(Q, b, v)) {
    insert { ballot: b, value: v } into votes
    promised := Some(b)
  }
}

// ShowsSafeAt(Q, b, v). The first disjunct is the case of ballot -1.
define showsSafeAt(Q: Quorum, b: Ballot, v: Value) =
  (∀ a ∈ Q: ¬a.below(b))
  ∧ (∨ (∀ d ∈ Ballot, a ∈ Q: d < b → a.silentAt(d))
     ∨ (∃ c ∈ Ballot: c < b ∧ (∃ a ∈ Q: a.votedFor(c, v)) ∧ (∀ d ∈ Ballot, a ∈ Q: c < d ∧ d < b → a.silentAt(d))))

define noneOtherChoosableAt(b: Ballot, v: Value) = ∃ Q ∈ quorums: ∀ a ∈ Q: a.votedFor(b, v) ∨ a.cannotVoteAt(b)
define safeAt(b: Ballot, v: Value) = ∀ c ∈ Ballot: c < b → noneOtherChoosableAt(c, v)

// Inv
invariant VotesSafe: ∀ a ∈ Acceptor, b ∈ Ballot, v ∈ Value: a.votedFor(b, v) → safeAt(b, v)
invariant OneValuePerBallot: ∀ a, c ∈ Acceptor, b ∈ Ballot, v, w ∈ Value: a.votedFor(b, v) ∧ c.votedFor(b, w) → v = w

// CHECK_DEADLOCK FALSE
terminal when True

check default { } expect holds, states 6752, transitions 26905
