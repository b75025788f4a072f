/// Single-decree Paxos without proposers: a value is proposed on the promises of a majority. Ballot 0 means "none".
model PaxosRelational
param Acceptors = 3
param Values = 2
param MaxBallot = 3
type Acceptor = symmetric a[1..Acceptors]
type Value = symmetric v[1..Values]
type Ballot = 0..MaxBallot
state promised: Map<Acceptor, Ballot> = { a: 0 for a in Acceptor }
state joined: Set<(Acceptor, Ballot)> = {}
state proposed: Set<(Ballot, Value)> = {}
state votes: Set<(Acceptor, Ballot, Value)> = {}
state decided: Set<Value> = {}
action join(a in Acceptor, b in Ballot) when b > promised[a] { promised[a] := b; insert (a, b) into joined }
action propose(b in Ballot, v in Value, last in Ballot)
    when last < b
      ∧ (∀ w ∈ Value: (b, w) ∉ proposed)
      ∧ (last = 0 ∨ ∃ a ∈ Acceptor: (a, last, v) ∈ votes)
      ∧ isQuorum(
          { a for a in Acceptor where (a, b) ∈ joined ∧ ∀ c ∈ Ballot, w ∈ Value: last < c ∧ c < b → (a, c, w) ∉ votes }
        ) {
  insert (b, v) into proposed
}
action vote(a in Acceptor, b in Ballot, v in Value) when (b, v) ∈ proposed ∧ b ≥ promised[a] {
  promised[a] := b
  insert (a, b, v) into votes
}
action decide(b in Ballot, v in Value) when isQuorum({ a for a in Acceptor where (a, b, v) ∈ votes }) {
  insert v into decided
}
invariant Agreement: ∀ v, w ∈ decided: v = w
