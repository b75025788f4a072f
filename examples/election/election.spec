/// Nodes elect a leader by majority. Each node votes at most once.
model Election

param Nodes = 3

message Ask from Node to Node
message Vote from Node to Node
network unordered capacity 2 each

process Node as n[1..Nodes] {
  durable votedFor: Option<Node> = None
  volatile votes: Set<Node> = {}
  volatile isLeader: Bool = False

  action campaign when votedFor = None {
    votedFor := Some(self)
    votes := {self}
    for peer ∈ Node ∖ {self} { send Ask to peer }
  }
  on Ask from candidate {
    if votedFor = None {
      votedFor := Some(candidate)
      reply Vote
    }
  }
  on Vote from voter {
    // A candidate that has restarted has forgotten its campaign.
    if votes ≠ {} {
      votes := votes ∪ {voter}
      isLeader := 2 * len(votes) > Nodes
    }
  }
}

fault crash { of: Node, total: 1 }
fault loss { total: 1 }
fair weak restart
terminal when True

invariant OneLeader: ∀ a, b ∈ Node: a.isLeader ∧ b.isLeader → a = b
reachable Elected: ∃ a ∈ Node: a.isLeader

check default { } expect holds
