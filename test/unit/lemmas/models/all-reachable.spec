/// Every well-typed state is reachable, so a search lists all steps that an induction considers.
model AllReachable
param Nodes = 2
param Max = 1
type Number = 0..Max
message Note { number: Number } from Node to Server
network set
process Server as server {
  durable votes: Set<Node> = {}
  on Note from peer when msg.number > 0 { insert peer into votes }
  action invite(peer in Node) when ¬sent(Note) { insert peer into votes }
  action reset when isQuorum(votes) { votes := {} }
}
process Node as n[1..Nodes] {
  durable token: Option<Number> = None
  action take(number in Number) when token = None { token := Some(number) }
  action tell when token ≠ None { send Note { number: token.value } to server; token := None }
}
invariant NoMajority: ¬isQuorum(server.votes)
