/// Candidates ask voters, each of whom says yes once. A machine may be both, and asks itself, too.
model Election

param Candidates = 2
param Voters = 3

message Ask from Candidate to Voter
message Yes from Voter to Candidate
network unordered capacity Candidates * Voters

process Candidate as c[1..Candidates] {
  durable asked: Bool = False
  volatile votes: Set<Voter> = {}
  durable leads: Bool = False

  action stand when ¬asked { asked := True; broadcast Ask to Voter }
  on Yes from voter { insert voter into votes }
  action win when isQuorum(votes) ∧ ¬leads { leads := True }
}

process Voter as v[1..Voters] {
  durable vote: Option<Candidate> = None

  on Ask from candidate {
    if vote = None { vote := Some(candidate); reply Yes }
  }
}

fault crash { total: 0 }
fault partition { total: 0 }
fault pause { total: 0 }

invariant OneLeader: ∀ a, b ∈ Candidate: a.leads ∧ b.leads → a = b
reachable SomebodyLeads: ∃ c ∈ Candidate: c.leads
terminal when True
fault loss { total: 0 }
