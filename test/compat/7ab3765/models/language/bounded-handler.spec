model BoundedHandler
message Ask from Client to Server
network unordered capacity 1 overflow block
process Client as client { action ask { send Ask to server } }
process Server as server {
  durable token: 0..3 = 0
  on Ask bound token < 3 { token += 1 }
}
