model Election

message Ask from Candidate to Voter
message Yes from Voter to Candidate
network unordered capacity 6

process Candidate as c[1..2] {
  durable asked: Bool = False
  durable votes: Set<Voter> = {}
  action stand when ¬asked { asked := True; broadcast Ask to Voter }
  on Yes from voter { insert voter into votes }
}
process Voter as v[1..3] {
  durable vote: Option<Candidate> = None
  on Ask from candidate { if vote = None { vote := Some(candidate); reply Yes } }
}
invariant One: ∀ a, b ∈ Candidate: isQuorum(a.votes) ∧ isQuorum(b.votes) → a = b
terminal when True
