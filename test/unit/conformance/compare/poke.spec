/// Allows the node to do anything with the rest of its state, so that only a contract or a goal can fail.
model Poke
message Poke from Node to Node
network unordered capacity 1
process Node as node {
  volatile hasLooked: Bool = False
  action look { hasLooked := True }
  action go { send Poke to self }
  on Poke { }
}
fault crash { total: 1 }
terminal when True
