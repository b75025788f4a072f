/// A FIFO network, and a task.
model Fifo
param Nodes = 2
param Max = 1
type Number = 0..Max
message Note { number: Number } from Node to Node
network fifo capacity 3 overflow bound
process Node as n[1..Nodes] {
  durable last: Number = 0
  durable busy: Bool = False
  task work {
    step begin { busy := True }
    step tell { pick peer in Node; pick number in Number; send Note { number } to peer }
    step finish { busy := False; goto begin }
  }
  on Note { last := msg.number }
}
