/// The specification of a service that hands out ids, each at most once. It needs no variable: its answers are its state.
model Ids

param Clients = 2
param MaxId = 3

type Id = 1..MaxId

message Allocate from Client to Allocator
message Allocated { id: Id } from Allocator to Client
network set

process Allocator as allocator {
  on Allocate {
    pick id in Id where not sent(Allocated { id })
    reply Allocated { id }
  }
}

/// Any user of the service.
process Client as c[1..Clients] {
  action allocate { send Allocate to allocator }
}

terminal when forall id in Id: sent(Allocated { id })

invariant Unique: forall id in Id: count(p in Client where sent(Allocated { id } to p)) <= 1

check default { } expect holds
