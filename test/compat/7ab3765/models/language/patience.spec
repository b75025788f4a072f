/// A request over a channel that may lose it, any number of times.
model Patience

message Ask from Client to Server
message Answer from Server to Client
network unordered capacity 1 each overflow drop

process Client as client {
  durable waiting: Bool = True
  action ask when waiting { send Ask to server }
  on Answer { waiting := False }
}

process Server as server {
  on Ask from c { send Answer to c }
}

fault loss { }

param Fair = 0
fair weak Client when Fair > 0
fair weak deliver Ask, deliver Answer when Fair = 1
fair strong deliver Ask, deliver Answer when Fair = 2

property Answered: ◇ ¬client.waiting
property NoAnswerUnasked: ¬taken(Client.on Answer) until taken(Client.ask)
terminal when True

check default { } checks Answered expect violates Answered
check weak { Fair = 1 } checks Answered expect violates Answered
check strong { Fair = 2 } checks Answered expect holds
