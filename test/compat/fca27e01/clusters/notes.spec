model Notes
message Write from Client to Server
message Read from Client to Server
message Done from Server to Client
network unordered capacity 2 overflow block
process Server as server {
  durable isWritten: Bool = False
  on Write { isWritten := True; reply Done }
  on Read { reply Done }
}
process Client as c[1..1] {
  action write { send Write to server }
  action read { send Read to server }
  on Done { }
}
fault crash { of: Server, total: 1 }
