/// Authenticated, reliable messaging between nodes in a row, each of which has links to its neighbours only. A message to
/// any other node is relayed: each hop stores it, and forwards it over the next link. The target returns a receipt.
///
/// Each direction of a link numbers its frames, and the numbers outlive connections. The sender opens a session with a
/// handshake in which the receiver says how many frames it has, and resumes from there. Every later packet carries a
/// MAC over both names, both nonces and its content, so an attacker cannot use it anywhere else.
///
/// A nonce here is a durable counter. It is never reused, but the attacker can predict it. channel-handshake.spec has
/// random nonces and explicit keys, and channel-timestamps.spec needs no handshake.
model Channel
  cites "XEP-0198: Stream Management", "§4", "§5"
  cites "XEP-0184: Message Delivery Receipts"
  cites "Lowe, A Hierarchy of Authentication Specifications, CSFW 1997", "§2.4"
  cites "Day 49: 高级分布式系统语义分析", "send_message", "网络安全保护"

param Nodes = 2
param Values = 2
/// False: only the first node posts messages, and only to the last.
param AllPairs = False
/// Whether a sender may give up on a session at any time. Otherwise it reconnects only when it has none.
param Timeouts = True
/// The number of messages to one target that may await their receipts. This keeps the queues of relays finite.
param Backlog = 2
/// Bounds: the messages that are posted, the nonces that each node draws, and the packets on each link.
param MaxPosts = 2
param MaxNonce = 2
param InFlight = 2
assume Nodes ≥ 2

type Value = symmetric v[1..Values]
type Count = 0..MaxPosts
type Nonce = 1..MaxNonce
/// A message, or without a text, the receipt for one.
type Item = { source: Node, target: Node, text: Option<Value> }
type Session = { caller: Node, called: Node, first: Nonce, second: Nonce }
/// These two carry a MAC. Only the nodes have the key, so the attacker can read and copy them, but not make one.
type Frame = SignedFrame(session: Session, sequence: Count, item: Item)
type Report = SignedReport(session: Session, frames: Count)
type Call = Closed | Calling(nonce: Nonce) | Open(session: Session, written: Count)

message Hello { nonce: Nonce } from Node to Node
message Resume { report: Report } from Node to Node
message Data { frame: Frame } from Node to Node
message Ack { report: Report } from Node to Node
network fifo capacity InFlight each overflow bound

fault attacker { secrets: {Frame, Report} }
fault disconnect { total: 1 }
fault loss { total: 0 }
fault crash { total: 0 }

state posts: Count = 0
/// The sessions that a called node has answered, that a caller has opened, and in which a frame was accepted.
ghost answered: Bag<Session, Nodes * MaxNonce> = {}
ghost opened: Bag<Session, Nodes * MaxNonce> = {}
ghost used: Bag<Session, Nodes * MaxNonce> = {}

process Node as n[1..Nodes] ordered {
  durable nonces: 0..MaxNonce = 0
  /// By neighbour: the number of frames that it has acknowledged, the frames after those, and the number taken from it.
  durable acked: Map<Node, Count> = { p: 0 for p in Node }
  durable queue: Map<Node, Seq<Item, MaxPosts>> = { p: [] for p in Node }
  durable received: Map<Node, Count> = { p: 0 for p in Node }
  /// The messages delivered from each source, and for each target the number of messages and of receipts.
  durable inbox: Map<Node, Seq<Value, MaxPosts>> = { p: [] for p in Node }
  durable posted: Map<Node, Count> = { p: 0 for p in Node }
  durable confirmed: Map<Node, Count> = { p: 0 for p in Node }
  volatile outgoing: Map<Node, Call> = { p: Closed for p in Node }
  volatile incoming: Map<Node, Option<Session>> = { p: None for p in Node }
  ghost texts: Map<Node, Seq<Value, MaxPosts>> = { p: [] for p in Node }
  ghost unused: Map<Node, Bool> = { p: False for p in Node }

  action post(target in Node, text in Value)
      when target ≠ self
        ∧ (AllPairs ∨ (self = n1 ∧ index(target) = Nodes))
        ∧ posted[target] < confirmed[target] + Backlog
      bound posts < MaxPosts {
    posts += 1
    posted[target] += 1
    append text to texts[target]
    route({ source: self, target: target, text: Some(text) })
  }

  procedure route(item: Item) {
    if item.target > self { append item to queue[Node[index(self) + 1]] }
    else if item.target < self { append item to queue[Node[index(self) - 1]] }
    else if item.text = None { confirmed[item.source] += 1 }
    else {
      append item.text.value to inbox[item.source]
      let back = if item.source > self then index(self) + 1 else index(self) - 1
      append { source: self, target: item.source, text: None } to queue[Node[back]]
    }
  }

  // The sending end of a link.

  action connect(peer in Node) when queue[peer] ≠ [] ∧ (Timeouts ∨ outgoing[peer] = Closed) bound nonces < MaxNonce {
    nonces += 1
    outgoing[peer] := Calling(nonces)
    send Hello { nonce: nonces } to peer
  }

  on Resume from peer {
    let session = msg.report.session
    if outgoing[peer] = Calling(session.first) ∧ session.caller = self ∧ session.called = peer {
      insert session into opened
      release(peer, msg.report.frames)
      outgoing[peer] := Open(session, acked[peer])
    }
  }

  action transmit(peer in Node) when outgoing[peer] is Open ∧ outgoing[peer].written < acked[peer] + len(queue[peer]) {
    let session = outgoing[peer].session
    let sequence = outgoing[peer].written + 1
    outgoing[peer] := Open(session, sequence)
    send Data { frame: SignedFrame(session, sequence, queue[peer][sequence - acked[peer]]) } to peer
  }

  on Ack from peer {
    if outgoing[peer] is Open ∧ outgoing[peer].session = msg.report.session { release(peer, msg.report.frames) }
  }

  procedure release(peer: Node, frames: Count) {
    if frames > acked[peer] {
      queue[peer] := queue[peer][frames-acked[peer]+1..len(queue[peer])]
      acked[peer] := frames
    }
  }

  // The receiving end.

  on Hello from peer bound nonces < MaxNonce {
    if abs(index(peer) - index(self)) = 1 {
      nonces += 1
      let session = { caller: peer, called: self, first: msg.nonce, second: nonces }
      incoming[peer] := Some(session)
      insert session into answered
      unused[peer] := True
      reply Resume { report: SignedReport(session, received[peer]) }
    }
  }

  on Data from peer {
    if incoming[peer] = Some(msg.frame.session) ∧ msg.frame.sequence = received[peer] + 1 {
      let session = incoming[peer].value
      used := if unused[peer] then used ∪ {session} else used
      unused[peer] := False
      received[peer] += 1
      route(msg.frame.item)
      reply Ack { report: SignedReport(session, received[peer]) }
    }
  }

  on disconnect from peer {
    outgoing[peer] := Closed
    incoming[peer] := None
  }
}

fair weak restart
define isSettled = ∀ p, q ∈ Node: p.queue[q] = [] ∧ p.confirmed[q] = p.posted[q]
define isBusy =
  inFlight(Hello)
  ∨ inFlight(Resume)
  ∨ inFlight(Data)
  ∨ inFlight(Ack)
  ∨ inFlight(disconnect)
  ∨ enabled(Node.connect)
  ∨ enabled(Node.transmit)
terminal when isSettled

/// What is delivered is a prefix of what was posted: nothing is lost, repeated, reordered or made up.
invariant Prefix: ∀ p, q ∈ Node: q.inbox[p] = p.texts[q][1..len(q.inbox[p])]
/// A sender discards only frames that its neighbour has stored.
invariant AckedIsStored: ∀ p, q ∈ Node: p.acked[q] ≤ q.received[p]
invariant ConfirmedIsDelivered: ∀ p, q ∈ Node: p.confirmed[q] ≤ len(q.inbox[p])
invariant BacklogIsBounded: ∀ p, q ∈ Node: p.posted[q] ≤ len(q.inbox[p]) + Backlog
/// Injective agreement: each session that one end accepts matches a separate run of the other end, with the same names
/// and nonces.
invariant CalledIsAuthentic: ∀ s ∈ opened: opened[s] ≤ answered[s]
invariant CallerIsAuthentic: ∀ s ∈ used: used[s] ≤ opened[s]
/// If only connections break, no timeout is needed: the nodes keep working until every message has its receipt.
invariant NoStall: Timeouts ∨ isBusy ∨ isSettled
reachable Authenticated: used ≠ {}
reachable Delivered: ∃ p, q ∈ Node: q.inbox[p] ≠ []
reachable Confirmed: ∃ p, q ∈ Node: p.confirmed[q] > 0

check default { } expect holds
check small { MaxPosts = 1, Values = 1, InFlight = 1, disconnect.total = 0 } expect holds
check oneAtATime { Backlog = 1, Values = 1, disconnect.total = 0 } expect holds
check bothWays { AllPairs = True, Values = 1, InFlight = 1, disconnect.total = 0 } expect holds
check crashes { MaxPosts = 1, Values = 1, InFlight = 1, crash.total = 2, disconnect.total = 0 } expect holds
check relay { Nodes = 3, MaxNonce = 6, InFlight = 3, Timeouts = False, attacker.active = False } expect holds
check deep {
  Nodes = 3,
  Backlog = 3,
  MaxPosts = 3,
  MaxNonce = 6,
  InFlight = 3,
  Timeouts = False,
  attacker.active = False
}
  expect holds
