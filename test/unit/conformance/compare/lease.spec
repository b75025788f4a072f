/// A lock that ends by itself when its holder is not heard of.
model Lease

param Clients = 2

message Request from Client to Server
message Release from Client to Server
message Grant from Server to Client
network unordered capacity 1 each overflow block

process Server as server {
  volatile holder: Option<Client> = None
  volatile timer lease: 0..2

  on Request from client when holder = None {
    holder := Some(client)
    start lease at 2
    reply Grant
  }
  on Request when holder ≠ None { }
  on Release from client when holder = Some(client) { free() }
  on Release from client when holder ≠ Some(client) { }
  urgent action expire when expired(lease) { free() }
  procedure free() { holder := None; stop lease }
}

process Client as c[1..Clients] {
  volatile phase: Idle | Waiting | Holding = Idle

  action ask when phase = Idle { phase := Waiting; send Request to server }
  on Grant { phase := Holding }
  action release when phase ≠ Idle { phase := Idle; send Release to server }
}
