model LargeInputs
param Argument = 2
param Field = 2
message Note { value: 1..Field } from Peer to Server
network unordered capacity 1
fault byzantine { of: Peer, atOnce: 1 }
process Peer as peer { }
process Server as server {
  volatile level: 0..2 = 0
  action open when level = 0 { level := 1 }
  action put(value in 1..Argument) { level := 1 }
  on Note { level := 1 }
}
terminal when True
