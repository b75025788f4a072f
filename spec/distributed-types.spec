/// The three typing rules of Systems Analysis, "Distributed type system" (see docs/sources.md). For an expression e of type T,
/// sending it carries a T, receiving yields a T or a network error, and replicating it gives the same T everywhere. Lockstep checks
/// the types statically, since message fields are typed. These axioms cover the run-time part: the value received is the value sent.
theory DistributedTypes
  cites "分布式系统深度分析", "分布式类型系统"
  cites "Rust分布式系统深度分析 2025版", "分布式类型系统"

type Message
type Value
type Replica

/// The payload of each message, or None if it has not been sent: network_send(e, node) : NetworkAction<T>.
state carried: Map<Message, Option<Value>>
/// The value received, or None after an error or before delivery: network_receive(node) : Result<T, NetworkError>.
state received: Map<Message, Option<Value>>
/// Each replica's copy, or None if it has no copy yet: replicate(e, nodes) : Replicated<T>.
state replicated: Map<Replica, Option<Value>>

/// A value arrives unchanged or not at all.
axiom ReceiveWhatWasSent: ∀ m ∈ Message: received[m] ≠ None → received[m] = carried[m]

/// A message does not change in flight.
step axiom SentForEver: ∀ m ∈ Message: old(carried[m]) ≠ None → carried[m] = old(carried[m])

/// All replicas that have a copy have the same value.
axiom ReplicatedAlike: ∀ r, q ∈ Replica: replicated[r] ≠ None ∧ replicated[q] ≠ None → replicated[r] = replicated[q]
