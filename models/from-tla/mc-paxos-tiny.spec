/// Single-decree Paxos, in which leaders have no state apart from the messages they have sent. Translated from
/// Paxos.tla with the configuration MCPaxosTiny.cfg, with the same states.
model MCPaxosTiny
  cites "Paxos.tla, MCPaxos.tla", "tlaplus/Examples, specifications/PaxosHowToWinATuringAward"
  cites "Lamport, The Part-Time Parliament, TOCS 1998"

// MaxBallot = 1; Acceptor = {a1, a2, a3}; Value = {v1, v2}; Quorum is every pair of acceptors
param MaxBallot = 1
param Values = 2
type Ballot = 0..MaxBallot
type Value = symmetric v[1..Values]
type Quorum = Set<Acceptor>
define quorums = { Q for Q in subsets(Acceptor) where len(Q) = 2 }

// A vote is a ballot and a value, and <<-1, None>> becomes None. These types replace TypeOK.
type Vote = { ballot: Ballot, value: Value }

// msgs, split into one set per message type. Messages are never removed.
state prepares: Set<Ballot> = {}  // 1a
state promises: Set<Promise> = {}  // 1b
state accepts: Set<Vote> = {}  // 2a
state votes: Map<Acceptor, Set<Vote>> = { a: {} for a in Acceptor }  // 2b, and `votes` of the module
type Promise = { acceptor: Acceptor, ballot: Ballot, last: Option<Vote> }

process Acceptor as a[1..3] {
  shared promised: Option<Ballot> = None  // maxBal, -1 is None
  shared last: Option<Vote> = None  // maxVBal and maxVal

  define below(b: Ballot) = match promised { None: True, Some(p): p < b }
  define atMost(b: Ballot) = match promised { None: True, Some(p): p ≤ b }

  // Phase1b(a): \E m \in msgs becomes a parameter
  action promise(b in prepares) when below(b) {
    promised := Some(b)
    insert { acceptor: self, ballot: b, last: last } into promises
  }

  // Phase2b(a)
  action vote(m in accepts) when atMost(m.ballot) {
    promised := Some(m.ballot)
    last := Some(m)
    insert m into votes[self]
  }
}

// Phase1a(b): it has no guard, so repeating it is a self-loop
action prepare(b in Ballot) { insert b into prepares }

// Phase2a(b, v). TLC generates a step for each quorum and each witness of the existential quantifiers in this guard,
// whereas Lockstep generates one. TLC reports 23563 generated states, and this model has 22995 transitions.
action propose(b in Ballot, v in Value) when (∀ m ∈ accepts: m.ballot ≠ b) ∧ (∃ Q ∈ quorums: shows(Q, b, v)) {
  insert { ballot: b, value: v } into accepts
}
define heard(Q: Quorum, b: Ballot) = { m for m in promises where m.acceptor ∈ Q ∧ m.ballot = b }  // Q1b
define reported(Q: Quorum, b: Ballot) = { m.last.value for m in heard(Q, b) where m.last ≠ None }  // Q1bv
define shows(Q: Quorum, b: Ballot, v: Value) =
  ∧ (∀ a ∈ Q: ∃ m ∈ heard(Q, b): m.acceptor = a)
  ∧ (reported(Q, b) = {} ∨ ∃ m ∈ reported(Q, b): m.value = v ∧ ∀ n ∈ reported(Q, b): m.ballot ≥ n.ballot)

// Inv, conjunct by conjunct
invariant PromiseCoversVote: ∀ a ∈ Acceptor: match a.last { None: True, Some(m): ¬a.below(m.ballot) }
invariant LastVoteWasCast: ∀ a ∈ Acceptor: match a.last { None: True, Some(m): m ∈ votes[a] }
invariant PromisesHold: ∀ m ∈ promises:
  ¬m.acceptor.below(m.ballot) ∧ match m.last { None: True, Some(n): n ∈ votes[m.acceptor] }
invariant ProposalsSafe: ∀ m ∈ accepts:
  (∃ Q ∈ quorums: safe(Q, m.ballot, m.value)) ∧ (∀ n ∈ accepts: n.ballot = m.ballot → n.value = m.value)
invariant VotesProposed: ∀ a ∈ Acceptor: ∀ m ∈ votes[a]:
  m ∈ accepts ∧ match a.last { None: False, Some(n): n.ballot ≥ m.ballot }

// V!ShowsSafeAt(Q, b, v) from Voting.tla. The first disjunct is the case of ballot -1.
define safe(Q: Quorum, b: Ballot, v: Value) =
  (∀ a ∈ Q: ¬a.below(b))
  ∧ (∨ (∀ d ∈ Ballot, a ∈ Q: d < b → ∀ m ∈ votes[a]: m.ballot ≠ d)
     ∨ (∃ c ∈ Ballot:
          c < b
          ∧ (∃ a ∈ Q: { ballot: c, value: v } ∈ votes[a])
          // lockstep-ignore empty-implication: the module has two ballots, so none lies between two others
          ∧ (∀ d ∈ Ballot, a ∈ Q: c < d ∧ d < b → ∀ m ∈ votes[a]: m.ballot ≠ d)))

check default { } expect holds, states 3921, transitions 22995
