// Services copy profiles from events that may arrive late, and keep tombstones.
// Once a user is told that their data is erased, no service holds it again.
model AccountErasure
param Users = 1
param Services = 2
assume Users >= 1 and Services >= 1
type User = symmetric user[1..Users]
type Status = Active | Erasing | Erased
message Profile { who: User } from Accounts to Service
message Erase { who: User } from Accounts to Service
message Receipt { who: User } from Service to Accounts
network set

process Accounts as accounts {
  durable status: Map<User, Status> = { u: Active for u in User }
  durable pending: Map<User, Set<Service, Services>> = { u: {} for u in User }
  action update(u in User) when status[u] = Active { broadcast Profile { who: u } }
  action close(u in User) when status[u] = Active {
    status[u] := Erasing
    pending[u] := Service
    broadcast Erase { who: u }
  }
  on Receipt from s { remove s from pending[msg.who] }
  action notify(u in User) when status[u] = Erasing and pending[u] = {} { status[u] := Erased }
}

process Service as service[1..Services] {
  durable profiles: Set<User, Users> = {}
  durable tombstones: Set<User, Users> = {}
  on Profile { if msg.who notin tombstones { insert msg.who into profiles } }
  on Erase { insert msg.who into tombstones }
  action purge(u in User) when u in tombstones { remove u from profiles }
  action report(u in User) when u in tombstones and u notin profiles {
    send Receipt { who: u } to accounts
  }
}

invariant StaysErased: forall u in User, s in Service: accounts.status[u] = Erased => u notin s.profiles
terminal when forall u in User: accounts.status[u] = Erased
