/// Messages that can be in flight twice, with an option as a field, and a process type with one member.
model Unordered
param Clients = 2
param Max = 1
type Number = 0..Max
message Put { number: Number } from Client to Server
message Old { number: Option<Number> } from Server to Client
network unordered capacity 3 overflow bound
process Server as server {
  durable stored: Option<Number> = None
  on Put { reply Old { number: stored }; stored := Some(msg.number) }
}
process Client as c[1..Clients] {
  durable last: Number = 0
  durable seen: Option<Number> = None
  action put(number in Number) { last := number; send Put { number } to server }
  on Old { seen := msg.number }
}
