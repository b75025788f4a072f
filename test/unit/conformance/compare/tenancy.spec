/// A client uses a room until its own clock says that the time is over, and its clock may be slow: the server waits longer.
model Tenancy

message Ask from Client to Server
message Grant from Server to Client
network unordered capacity 1 each overflow block

process Server as server {
  volatile timer lease: 0..4
  volatile free: Bool = True

  on Ask when free { free := False; start lease at 4; reply Grant }
  on Ask when ¬free { }
  urgent action reclaim when expired(lease) { free := True; stop lease }
}

process Client as client {
  durable asked: Bool = False
  volatile timer stay: 0..2
  volatile inside: Bool = False

  /// The time counts from here: nobody knows how long the answer takes.
  action ask when ¬asked { asked := True; start stay at 2; send Ask to server }
  on Grant { inside := stay ≠ None }
  urgent action leave when expired(stay) { inside := False; stop stay }
}

fault drift { of: Client, total: 1 }
invariant Room: client.inside → ¬server.free
terminal when True
