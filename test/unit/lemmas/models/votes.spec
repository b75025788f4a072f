/// A `set` network, majorities, crashes, and a definition with a quantifier.
model Votes
param Nodes = 3
param MaxTerm = 2
type Term = 0..MaxTerm
message Ask { term: Term } from Node to Node
message Vote { term: Term, granted: Bool } from Node to Node
network set
process Node as n[1..Nodes] {
  durable term: Term = 0
  durable votedFor: Option<Node> = None
  volatile votes: Set<Node> = {}
  volatile role: Follower | Leader = Follower
  define hasSupport = ∃ p ∈ votes: p ≠ self
  action ask when ¬hasSupport bound term < MaxTerm {
    term += 1
    votedFor := Some(self)
    votes := {self}
    broadcast Ask { term }
  }
  on Ask from peer {
    if msg.term > term { term := msg.term; votedFor := Some(peer) }
    reply Vote { term, granted: votedFor = Some(peer) }
  }
  on Vote from peer when msg.granted { insert peer into votes }
  action lead when isQuorum(votes) ∧ len(votes) > 1 { role := Leader }
}
fault crash { total: 2 }
