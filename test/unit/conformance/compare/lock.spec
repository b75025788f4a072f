/// A server hands out a lock to one client at a time, and says no to the others.
model Lock

param Clients = 2

message Request from Client to Server
message Release from Client to Server
message Grant from Server to Client
message Refuse from Server to Client
network unordered capacity 4

process Server as server {
  durable holder: Option<Client> = None

  on Request from client {
    if holder = None {
      holder := Some(client)
      reply Grant
    } else {
      reply Refuse
    }
  }
  on Release { holder := None }
}

process Client as c[1..Clients] {
  durable phase: Idle | Waiting | Holding = Idle

  action ask when phase = Idle { phase := Waiting; send Request to server }
  on Grant { phase := Holding }
  on Refuse { phase := Idle }
  action release when phase = Holding { phase := Idle; send Release to server }
}

fault crash { of: Server, total: 1 }
// Without a budget, the search does not follow a crash that loses a Grant. `examples/lock` has the recovery.
fault loss { total: 0 }
fair weak restart

invariant OneHolder: ∀ a, b ∈ Client: a.phase = Holding ∧ b.phase = Holding → a = b
reachable SomebodyHolds: ∃ c ∈ Client: c.phase = Holding
