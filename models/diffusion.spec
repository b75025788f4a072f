use "../spec/distributed-types.spec"
use "../spec/faults.spec"
use "../spec/system.spec"

/// Broadcast by diffusion: the first node publishes a value, and every node that receives it stores it, serves it and forwards
/// it. This is a minimal system with all the parts in the definition of Architecture Theory §1.1 (see docs/sources.md): nodes,
/// links, a service and faults. Each check other than `default` removes one assumption of the theories.
model Diffusion
  cites "Hadzilacos & Toueg, Fault-Tolerant Broadcasts and Related Problems, 1993"
  cites "分布式架构理论", "§1.1"

/// Whether a node buffers incoming messages and reads them later, as with a socket.
param Buffers = False
/// Whether clients find servers through a registry that is not updated after a crash.
param Registers = False

type Value = symmetric v[1..2]
type Link = (Node, Node)
message Copy { value: Value } from Node to Node
network set

state registry: Set<Node> = {}

process Node as n[1..3] ordered {
  durable stored: Option<Value> = None
  volatile serves: Bool = False
  volatile unread: Option<(Node, Value)> = None
  ghost source: Option<Node> = None

  action publish(value in Value) when self = n1 ∧ stored = None { stored := Some(value) }
  action serve when stored ≠ None ∧ ¬serves {
    serves := True
    insert self into registry
    broadcast Copy { value: stored.value } to { n for n in Node where n > self }
  }

  on Copy from sender when stored = None {
    if Buffers { unread := Some((sender, msg.value)) } else { store(sender, msg.value) }
  }
  action read when Buffers ∧ unread ≠ None ∧ stored = None { store(unread.value.0, unread.value.1) }

  procedure store(sender: Node, value: Value) { stored := Some(value); source := Some(sender) }
}
fault crash { total: 1 }
fault partition { total: 1 }
fault byzantine { atOnce: 0 }
terminal when True

define sentOn(l: Link) = { v for v in Value where sent(Copy { value: v } from l.0 to l.1) }
define used = { l for l in Link where l.1.source = Some(l.0) }

satisfies Channels with {
  Link = Link,
  links = { l for l in Link where l.0 < l.1 },
  sentOver = { l for l in Link where sentOn(l) ≠ {} },
  receivedOver = used
}
satisfies Services with {
  Node = Node,
  serving = if Registers then registry else { n for n in Node where n.serves },
  failed = Node ∖ up(Node)
}
type Memory = Option<Value>
satisfies Faults with {
  Node = Node,
  Memory = Memory,
  crashed = Node ∖ up(Node),
  byzantine = byzantine(Node),
  correct = up(Node) ∖ byzantine(Node),
  memory = { n: n.stored for n in Node }
}
satisfies NetworkFaults with { Link = Link, cut = { l for l in Link where partitioned(l.0, l.1) }, receivedOver = used }
satisfies DistributedTypes with {
  Message = Link,
  Value = Value,
  Replica = Node,
  carried = { l: if sentOn(l) = {} then None else Some(choose v in sentOn(l)) for l in Link },
  received = { l: if l ∈ used then l.1.stored else None for l in Link },
  replicated = { n: n.stored for n in Node }
}
reachable AllServe: ∀ n ∈ Node: n.serves

check default { } expect holds
/// A Byzantine node can send to any node, and can send different values to different nodes.
check upstream { byzantine.atOnce = 1 } expect violates OverTheLinks
check twoFaced { byzantine.atOnce = 1 } expect violates ReplicatedAlike
check twoDown { crash.total = 2 } expect violates MajorityIsCorrect
/// A buffered message is read after its link has been cut.
check buffered { Buffers = True } expect violates CutIsSilent
check registered { Registers = True } expect violates ServedByTheLiving
