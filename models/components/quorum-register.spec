use "register.spec"

/// An implementation of `Register`. Each replica votes for the first value that it is offered, and a value is chosen
/// once a majority has voted for it. If the votes split, none ever is: a refinement without fairness allows that.
model QuorumRegister

param Clients = 2
param Values = 3
param Replicas = 3

type Value = symmetric v[1..Values]

message Propose { value: Value } from Client to Proxy
message Chosen { value: Value } from Proxy to Client
message Offer { value: Value } from Proxy to Replica
message Vote { value: Value } from Replica to Proxy
network set

process Proxy as proxy {
  volatile votes: Map<Replica, Option<Value>> = { r: None for r in Replica }

  on Propose { broadcast Offer { value: msg.value } }
  on Vote from voter { votes[voter] := Some(msg.value) }
  on Propose {
    pick value in Value where isQuorum({ r for r in Replica where votes[r] = Some(value) })
    reply Chosen { value }
  }
}

process Replica as replica[1..Replicas] {
  durable vote: Option<Value> = None

  on Offer {
    if vote = None { vote := Some(msg.value) }
    reply Vote { value: vote.value }
  }
}

/// Any user of the register.
process Client as c[1..Clients] {
  action propose(value in Value) { send Propose { value } to proxy }
}

fault restart { of: {Proxy, Replica}, total: 1 }
terminal when True

define winners = { value for value in Value where isQuorum({ r for r in Replica where r.vote = Some(value) }) }

refines Register with { chosen = if winners = {} then None else Some(choose value in winners) }
reachable TellsAll: forall p in Client: sent(Chosen to p)

check default { } expect holds
