/// A sender that may repeat its message, on a network that can lose two.
model Ping

message Hello from Sender to Receiver
network unordered capacity 2

process Sender as sender {
  volatile asked: Bool = False
  action ask when ¬asked { asked := True; send Hello to receiver }
  action again when asked { send Hello to receiver }
}

process Receiver as receiver {
  volatile got: Bool = False
  on Hello { got := True }
}

fault loss { total: 2 }
terminal when True
