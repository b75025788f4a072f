/// A lock passed over a network that duplicates. Each transfer has a higher epoch, and stale ones are ignored.
model EpochLock
param Nodes = 3
param MaxEpoch = 3
type Epoch = 0..MaxEpoch
message Transfer { epoch: Epoch } from Node to Node
network set
state first: Node in Node
ghost locked: Set<(Epoch, Node)> = {}
process Node as n[1..Nodes] {
  durable holds: Bool = first = self
  durable epoch: Epoch = 0
  action pass(peer in Node, next in Epoch) when holds ∧ next > epoch {
    holds := False
    send Transfer { epoch: next } to peer
  }
  on Transfer when msg.epoch > epoch { holds := True; epoch := msg.epoch; insert (epoch, self) into locked }
}
invariant OnePerEpoch: ∀ e ∈ Epoch, p, q ∈ Node: (e, p) ∈ locked ∧ (e, q) ∈ locked → p = q
terminal when ∃ n ∈ Node: n.epoch = MaxEpoch
