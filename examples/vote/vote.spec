/// Each voter grants one vote per term, to the first candidate that asks, and stores it durably.
model OneVote

param Voters = 2
param MaxTerm = 2
type Term = 0..MaxTerm

message Ask { term: Term } from Voter to Voter
message Granted { term: Term } from Voter to Voter
network unordered capacity 2 overflow block

process Voter as v[1..Voters] {
  durable term: Term = 0
  durable votedFor: Option<Voter> = None
  volatile votes: Set<Voter> = {}

  action stand bound term < MaxTerm {
    term += 1
    votedFor := Some(self)
    votes := {self}
  }
  action ask(peer in Voter) when peer ∉ votes ∧ votedFor = Some(self) { send Ask { term } to peer }
  on Ask from candidate {
    if msg.term > term { term := msg.term; votedFor := None; votes := {} }
    if msg.term = term ∧ votedFor ∈ {None, Some(candidate)} {
      votedFor := Some(candidate)
      reply Granted { term }
    }
  }
  on Granted from voter when msg.term = term ∧ votedFor = Some(self) { insert voter into votes }
}

terminal when True
invariant Once: ∀ a, b ∈ Voter: a.term = b.term ∧ len(a.votes) > 1 ∧ len(b.votes) > 1 → a = b
