/// A server hands out a lock to those who wait for it, in the order in which they have asked.
model Line

message Request from Client to Server
message Release from Client to Server
message Grant from Server to Client
network unordered capacity 4

process Server as server {
  volatile holder: Option<Client> = None
  volatile line: Seq<Client, 3> = []

  on Request from client when holder = None { holder := Some(client); reply Grant }
  on Request from client when holder ≠ None { append client to line }
  on Release when line = [] { holder := None }
  on Release when line ≠ [] {
    let next = head(line)
    holder := Some(next)
    line := tail(line)
    send Grant to next
  }
}

process Client as c[1..3] {
  volatile phase: Idle | Waiting | Holding = Idle

  action ask when phase = Idle { phase := Waiting; send Request to server }
  on Grant { phase := Holding }
  action release when phase = Holding { phase := Idle; send Release to server }
}
terminal when True
