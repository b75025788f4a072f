model Votes
param Nodes = 2
param MaxTerm = 2

message Vote { term: 1..MaxTerm } from Node to Node
network set

process Node as n[1..Nodes] {
  durable term: 0..MaxTerm = 0
  volatile votes: Set<Node> = {}
  action vote(t in 1..MaxTerm, candidate in Node) when t > term {
    term := t
    votes := {}
    send Vote { term: t } to candidate
  }
  on Vote from voter { if msg.term = term { insert voter into votes } }
}
fault crash { total: 1 }
invariant OneLeader: ∀ p, q ∈ Node: isQuorum(p.votes) ∧ isQuorum(q.votes) ∧ p.term = q.term → p = q
terminal when True
