use "../spec/causality.spec"
use "../spec/eventual.spec"
use "../spec/objects/store.spec"
use "../spec/sessions.spec"

/// A key–value store that is read and written at any replica. Writes spread by anti-entropy, and of those to one key the latest
/// counts. The level says what is waited for:
///
/// * Eventual: a write is applied after the earlier ones of its replica.
/// * Causal: also after all that its replica had applied (Ahamad et al.).
/// * Strong: besides, nobody is told of a write until all replicas have it. It is linearizable, and stops in a partition.
///
/// At each level a session may ask for the guarantees of Terry et al., whose sections are cited.
model KeyValueStore
  cites "Rust分布式系统深度分析 2025版", "一致性协议"
  cites "分布式系统深度分析", "因果一致性"
  cites "Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994", "§4", "§5"
  cites "Ahamad, Neiger, Burns, Kohli & Hutto, Causal Memory, Distributed Computing 1995"

param Replicas = 2
param Sessions = 1
param Keys = 1
param Values = 1
/// Of all sessions together. The protocol knows no such limit.
param Operations = 2
/// How many messages may be on their way between replicas, and how many between them and sessions.
param InFlight = 1
/// False: replicas may lose touch for good.
param Connected = True

type Level = Strong | Causal | Eventual
param level: Level = Strong
/// What sessions ask for: read your writes, monotonic reads, writes follow reads, monotonic writes.
param Guarantees = True
param RYW = Guarantees
param MR = Guarantees
param WFR = Guarantees
param MW = Guarantees

type Key = symmetric k[1..Keys]
type Value = symmetric v[1..Values]
type Count = 0..Operations
/// §5, a version vector: so many of the writes that each replica has accepted.
type Vector = Map<Replica, Count>
type Id = { session: Session, sequence: 1..Operations }
/// A get has no value. `needs`: what a replica must have to serve it.
type Request = { id: Id, key: Key, value: Option<Value>, needs: Vector }
/// `after`: what must be applied first, wherever it comes. Its origin's entry says how many were accepted there before.
type Write = { id: Id, key: Key, value: Value, origin: Replica, time: Count, after: Vector }
type Found = Option<Write>

define zero: Vector = { r: 0 for r in Replica }
define covers(a: Vector, b: Vector) = ∀ r ∈ Replica: a[r] ≥ b[r]
define join(a: Vector, b: Vector): Vector = { r: max(a[r], b[r]) for r in Replica }
define has(v: Vector, w: Write) = v[w.origin] > w.after[w.origin]
/// WriteOrder.
define isLater(a: Write, b: Write) = a.time > b.time ∨ (a.time = b.time ∧ a.origin > b.origin)

message Ask { request: Request } from Session to Replica
message Answer { id: Id, write: Found, clock: Vector } from Replica to Session
message Update { write: Write } from Replica to Replica
message Have { clock: Vector } from Replica to Replica

network unordered capacity InFlight overflow block carries Ask, Answer
network unordered capacity InFlight overflow drop  // what does not fit is lost

process Replica as r[1..Replicas] ordered {
  durable log: Set<Write, Operations> = {}
  volatile waiting: Map<Session, Option<Request>> = { s: None for s in Session }
  /// At the strong level: what the others are known to have.
  volatile known: Map<Replica, Vector> = { r: zero for r in Replica }

  define clock: Vector = { r: count(w in log where w.origin = r) for r in Replica }
  define latest(key: Key): Found =
    if ∃ w ∈ log: w.key = key
      then Some(choose w in log where w.key = key ∧ ∀ o ∈ log: o.key = key → ¬isLater(o, w))
      else None
  define made(id: Id): Found = if ∃ w ∈ log: w.id = id then Some(choose w in log where w.id = id) else None
  define mayTell(w: Found) = level ≠ Strong ∨ w = None ∨ ∀ r ∈ Replica ∖ {self, w.value.origin}: has(known[r], w.value)
  /// §4: a server is used only if it is up to date enough for the session.
  define canServe(s: Session) = waiting[s] ≠ None ∧ covers(clock, waiting[s].value.needs)

  /// A session that has written here since is no longer interested.
  on Ask from s {
    if ∀ w ∈ log: w.origin = self ∧ w.id.session = s → w.id.sequence ≤ msg.request.id.sequence {
      waiting[s] := Some(msg.request)
    }
  }

  /// §4, C1: a new write is ordered after those that are here. C2: what it depends on goes before it, everywhere.
  action accept(s in Session) when canServe(s) {
    let put = waiting[s].value
    require put.value ≠ None ∧ made(put.id) = None
    let time = max({ w.time for w in log } ∪ {0}) + 1
    let after = if level = Eventual then put.needs with { [self]: clock[self] } else clock
    let write = { id: put.id, key: put.key, value: put.value.value, origin: self, time: time, after: after }
    causes[put.id] := { w.id for w in log }
    orderedBefore[put.id] := { w.id for r in Replica, w in r.log where isLater(write, w) }
    insert write into log
    broadcast Update { write }
  }

  action answer(s in Session) when canServe(s) {
    let asked = waiting[s].value
    let write = if asked.value = None then latest(asked.key) else made(asked.id)
    require (asked.value = None ∨ write ≠ None) ∧ mayTell(write)
    waiting[s] := None
    send Answer { id: asked.id, write, clock } to s
  }

  /// What comes too early will come again.
  on Update {
    if ¬has(clock, msg.write) ∧ covers(clock, msg.write.after) {
      insert msg.write into log
      broadcast Have { clock }
    }
  }

  /// Anti-entropy: a replica says what it has, and is sent the earliest write that it lacks, which depends on no other.
  action gossip(peer in Replica) when peer ≠ self { send Have { clock } to peer }

  on Have from peer {
    if level = Strong { known[peer] := join(known[peer], msg.clock) }
    let lacking = { w for w in log where ¬has(msg.clock, w) }
    if lacking ≠ {} { reply Update { write: choose w in lacking where ∀ o ∈ lacking: ¬isLater(w, o) } }
  }
}

/// §4: the session manager, which runs beside the application.
process Session as s[1..Sessions] {
  durable sequence: Count = 0
  durable request: Option<Request> = None
  /// A put stays with one replica: at another one it would be a second write.
  durable server: Option<Replica> = None
  durable readVector: Vector = zero
  durable writeVector: Vector = zero

  action get(key in Key, replica in Replica) when request = None bound sequence < Operations {
    invoke ops.get(key)
    begin(key, None, needs(MR, RYW), replica)
  }

  action put(key in Key, value in Value, replica in Replica) when request = None bound sequence < Operations {
    invoke ops.put(key, value)
    server := Some(replica)
    begin(key, Some(value), needs(WFR, MW), replica)
  }

  define needs(read: Bool, written: Bool) = join(
    if read then readVector else zero,
    if written then writeVector else zero
  )

  procedure begin(key: Key, value: Option<Value>, vector: Vector, replica: Replica) {
    sequence += 1
    request := Some({ id: { session: self, sequence: sequence }, key: key, value: value, needs: vector })
    earlier[request.value.id] := { i for i in answered where i.session = self }
    send Ask { request: request.value } to replica
  }

  action retry(replica in Replica) when request ≠ None ∧ (server = None ∨ server = Some(replica)) {
    send Ask { request: request.value } to replica
  }

  /// §5: the server's vector stands in for the writes that were relevant to a read.
  on Answer from replica {
    if request = None ∨ msg.id.sequence ≠ sequence { return }
    if request.value.value = None {
      readVector := join(readVector, msg.clock)
      basis[msg.id] := { w.id for w in replica.log where has(msg.clock, w) }
      relevant[msg.id] := if msg.write = None then {} else {msg.write.value.id}
    } else { writeVector[replica] := msg.write.value.after[replica] + 1 }
    respond ops with if msg.write = None then None else Some(msg.write.value.value)
    insert msg.id into answered
    request := None
    server := None
  }
}

fault loss
fault duplication { total: 0 }
fault restart { total: 0 }

constraint sum(s.sequence for s in Session) ≤ Operations

/// What is sent again and again arrives again and again.
fair strong Session.retry for each replica
fair strong Replica.accept, Replica.answer
fair strong Replica.gossip when Connected for each peer
fair strong deliver Ask for each from, to
fair strong deliver Answer for each from, to
fair strong deliver Update for each from, to
fair strong deliver Have for each from, to

type Ids = Set<Id, Operations>
ghost answered: Ids = {}
ghost earlier: Map<Id, Ids> = { i: {} for i in Id }
/// Only writes that were accepted earlier: the guarantees ask for no others.
ghost orderedBefore: Map<Id, Ids> = { i: {} for i in Id }
ghost causes: Map<Id, Ids> = { i: {} for i in Id }
ghost basis: Map<Id, Ids> = { i: {} for i in Id }
ghost relevant: Map<Id, Ids> = { i: {} for i in Id }

define applied = { r: { w.id for w in r.log } for r in Replica }
define accepted = { w.id for r in Replica, w in r.log }

history ops: Store by Session
invariant Linearizable: linearizable(ops)

satisfies StrongConsistency for (k in Key) with {
  Replica = Replica,
  Answer = Found,
  read = { r: r.latest(k) for r in Replica },
  serving = { r for r in Replica where r.mayTell(r.latest(k)) }
}

satisfies CausalConsistency with { Node = Replica, Event = Id, seen = applied, causes = causes }

satisfies EventualConsistency for (k in Key) with {
  Replica = Replica,
  Answer = Found,
  read = { r: r.latest(k) for r in Replica },
  writing = ∃ s ∈ Session: s.server ≠ None
}

satisfies Base with {
  Request = Id,
  asked = { i for i in Id where i.sequence ≤ i.session.sequence },
  answered = answered
}

satisfies SessionGuarantees with {
  Server = Replica,
  Operation = Id,
  reads = answered ∖ accepted,
  writes = accepted,
  earlier = earlier,
  database = applied,
  basis = basis,
  relevant = relevant,
  orderedBefore = orderedBefore
}

/// The strong level keeps all guarantees without being asked.
check default { Guarantees = False } expect holds
check strong { Guarantees = False, Sessions = 2, Operations = 3 } checks Linearizable expect holds
check faults { Keys = 2, restart.total = 1 } checks Linearizable, SeenForEver expect holds
check unavailable { Connected = False, Operations = 1 } expect violates BasicallyAvailable

check causal { level = Causal, Guarantees = False, Replicas = 3 } checks CausalOrder expect holds
check stale { level = Causal, Operations = 1 } expect violates SameEverywhere

check eventual { level = Eventual, Guarantees = False } checks Convergence expect holds
check available { level = Eventual, Guarantees = False, Connected = False } checks BasicallyAvailable expect holds
check effectFirst { level = Eventual, Guarantees = False, Replicas = 3 } expect violates CausalOrder

/// A session gets what it asks for, and nothing else.
check afterWrites { level = Eventual, MR = False, WFR = False, Replicas = 3 }
  checks ReadYourWrites, MonotonicWrites
  expect holds
check afterReads { level = Eventual, RYW = False, MW = False, Operations = 3 }
  checks MonotonicReads, WritesFollowReads
  expect holds
check noRYW { level = Eventual, RYW = False } expect violates ReadYourWrites
check noMW { level = Eventual, MW = False } expect violates MonotonicWrites
check noMR { level = Eventual, MR = False, RYW = False, Operations = 3 } expect violates MonotonicReads
check noWFR { level = Eventual, WFR = False, MW = False, Operations = 3 } expect violates WritesFollowReads

check deep { Guarantees = False, Sessions = 2, Operations = 3, Values = 2, restart.total = 1 }
  checks Linearizable, SameEverywhere
  expect holds
