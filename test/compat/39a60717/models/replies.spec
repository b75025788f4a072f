/// A crash drops the replies to earlier requests.
model Replies
message Ask from Client to Server
message Answer from Server to Client
process Server as server { on Ask { reply Answer } }
process Client as client {
  volatile asked: Bool = False
  volatile answered: Bool = False
  action ask when ¬asked { asked := True; send Ask to server }
  on Answer { answered := True }
}
fault restart { of: Client, total: 1, dropsReplies: True }
invariant Expected: client.answered → client.asked
terminal when client.answered
check default { } expect holds
check datagrams { restart.dropsReplies = False } expect violates Expected
