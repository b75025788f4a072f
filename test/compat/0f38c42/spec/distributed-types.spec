/// Three judgements about an expression e of type T: sending it is an action that carries a T; receiving yields a T or a network
/// error, and nothing else; replicating it gives the same T everywhere. The language checks them before anything runs (a message
/// has typed fields, a handler reads no others). What is left for a run is that the value is the one that was sent.
theory DistributedTypes
  cites "分布式系统深度分析", "分布式类型系统"
  cites "Rust分布式系统深度分析 2025版", "分布式类型系统"

type Message
type Value
type Replica

/// What each message carries: network_send(e, node) : NetworkAction<T>. None while it has not been sent.
state carried: Map<Message, Option<Value>>
/// What its receiver got: network_receive(node) : Result<T, NetworkError>. None stands for the error, and for not yet.
state received: Map<Message, Option<Value>>
/// replicate(e, nodes) : Replicated<T>. None where a replica has nothing yet.
state replicated: Map<Replica, Option<Value>>

/// A value arrives as it was sent, or not at all.
axiom ReceiveWhatWasSent: ∀ m ∈ Message: received[m] ≠ None → received[m] = carried[m]

/// A message does not change on its way.
step axiom SentForEver: ∀ m ∈ Message: old(carried[m]) ≠ None → carried[m] = old(carried[m])

/// Replicas that have it have the same.
axiom ReplicatedAlike: ∀ r, q ∈ Replica: replicated[r] ≠ None ∧ replicated[q] ≠ None → replicated[r] = replicated[q]
