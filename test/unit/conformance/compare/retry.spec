/// A client that asks once more when it has heard nothing, and gives up when the server is gone.
model Retry

message Ask from Client to Server
message Yes from Server to Client
network unordered capacity 2 overflow drop

process Server as server {
  on Ask { reply Yes }
}

process Client as asker {
  volatile tries: 0..2 = 0
  volatile answered: Bool = False
  volatile gone: Bool = False

  action ask when tries = 0 { tries := 1; send Ask to server }
  action retry when tries = 1 ∧ ¬answered { tries := 2; send Ask to server }
  action giveUp when ¬up(server) { gone := True }
  on Yes { answered := True }
}

fault crash { of: Server, total: 1, restart: False }
terminal when True
