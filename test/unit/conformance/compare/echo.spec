model Echo
message Ask from Caller to Wall
message Answer from Wall to Caller
network unordered capacity 2 overflow drop
process Caller as caller {
  action ask { send Ask to wall }
  on Answer { }
}
process Wall as wall {
  durable asked: Bool = False
  on Ask { asked := True; reply Answer }
}
fault loss { total: 1 }
fault duplication { total: 1 }
fault crash { of: Wall, total: 1 }
