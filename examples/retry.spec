/// Two clients compete for one lock, and retry when refused.
model Retry

message Request from Client to Server
message Grant from Server to Client
message Refuse from Server to Client
message Release from Client to Server
network unordered capacity 1 each overflow block

process Server as server {
  durable holder: Option<Client> = None

  on Request from client {
    if holder = None { holder := Some(client); reply Grant }
    else { reply Refuse }
  }
  on Release { holder := None }
}

process Client as c[1..2] {
  volatile phase: Idle | Waiting | Holding = Idle

  action ask when phase = Idle {
    phase := Waiting
    send Request to server
  }
  on Grant { phase := Holding }
  on Refuse { phase := Idle }
  action release when phase = Holding {
    phase := Idle
    send Release to server
  }
}

fair weak Server, Client

invariant OneHolder: ∀ a, b ∈ Client: a.phase = Holding ∧ b.phase = Holding → a = b
property EverybodyHolds: ∀ c ∈ Client: ◇ c.phase = Holding
