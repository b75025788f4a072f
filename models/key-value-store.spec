use "../spec/causality.spec"
use "../spec/eventual.spec"
use "../spec/objects/store.spec"
use "../spec/sessions.spec"

/// A key-value store in which any replica serves reads and writes. Writes spread by anti-entropy, and the latest write
/// to a key wins. There are three consistency levels:
///
/// * Eventual: a replica applies a write after all earlier writes from the same origin.
/// * Causal: it also waits for every write that the origin had applied (Ahamad et al.).
/// * Strong: in addition, no client sees a write until all replicas have it. This is linearizable, and blocks in a partition.
///
/// At any level, a session may request the session guarantees of Terry et al. Section numbers refer to that paper.
model KeyValueStore
  cites "Rust分布式系统深度分析 2025版", "一致性协议"
  cites "分布式系统深度分析", "因果一致性"
  cites "Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994", "§4", "§5"
  cites "Ahamad, Neiger, Burns, Kohli & Hutto, Causal Memory, Distributed Computing 1995"

param Replicas = 2
param Sessions = 1
param Keys = 1
param Values = 1
/// The total number of operations across all sessions. This bounds the search; the protocol has no such limit.
param Operations = 2
/// The maximum number of messages in flight between replicas, and separately between sessions and replicas.
param InFlight = 1
/// If False, replicas may be disconnected from each other permanently.
param Connected = True

type Level = Strong | Causal | Eventual
param level: Level = Strong
/// The guarantees that sessions request: read your writes, monotonic reads, writes follow reads, monotonic writes.
param Guarantees = True
param RYW = Guarantees
param MR = Guarantees
param WFR = Guarantees
param MW = Guarantees

type Key = symmetric k[1..Keys]
type Value = symmetric v[1..Values]
type Count = 0..Operations
/// §5, a version vector: a count of writes for each origin replica.
type Vector = Map<Replica, Count>
type Id = { session: Session, sequence: 1..Operations }
/// A client request. A get has no value. `needs` is the version vector that a replica must cover to serve it.
type Request = { id: Id, key: Key, value: Option<Value>, needs: Vector }
/// `after` lists the writes that every replica must apply first. The origin's entry counts its own earlier writes.
type Write = { id: Id, key: Key, value: Value, origin: Replica, time: Count, after: Vector }
type Found = Option<Write>

define zero: Vector = { r: 0 for r in Replica }
define covers(a: Vector, b: Vector) = ∀ r ∈ Replica: a[r] ≥ b[r]
define join(a: Vector, b: Vector): Vector = { r: max(a[r], b[r]) for r in Replica }
define has(v: Vector, w: Write) = v[w.origin] > w.after[w.origin]
/// The paper's WriteOrder: by time, with ties broken by origin.
define isLater(a: Write, b: Write) = a.time > b.time ∨ (a.time = b.time ∧ a.origin > b.origin)

message Ask { request: Request } from Session to Replica
message Answer { id: Id, write: Found, clock: Vector } from Replica to Session
message Update { write: Write } from Replica to Replica
message Have { clock: Vector } from Replica to Replica

network unordered capacity InFlight overflow block carries Ask, Answer
network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

process Replica as r[1..Replicas] ordered {
  durable log: Set<Write, Operations> = {}
  volatile waiting: Map<Session, Option<Request>> = { s: None for s in Session }
  /// The last known version vector of each peer. Used only at the strong level.
  volatile known: Map<Replica, Vector> = { r: zero for r in Replica }

  define clock: Vector = { r: count(w in log where w.origin = r) for r in Replica }
  define latest(key: Key): Found =
    if ∃ w ∈ log: w.key = key
      then Some(choose w in log where w.key = key ∧ ∀ o ∈ log: o.key = key → ¬isLater(o, w))
      else None
  define made(id: Id): Found = if ∃ w ∈ log: w.id = id then Some(choose w in log where w.id = id) else None
  define mayTell(w: Found) = level ≠ Strong ∨ w = None ∨ ∀ r ∈ Replica ∖ {self, w.value.origin}: has(known[r], w.value)
  /// §4: a replica serves a request only if it is sufficiently up to date for the session.
  define canServe(s: Session) = waiting[s] ≠ None ∧ covers(clock, waiting[s].value.needs)

  /// Queues a request, unless it is stale because the session has since made a later write at this replica.
  on Ask from s {
    if ∀ w ∈ log: w.origin = self ∧ w.id.session = s → w.id.sequence ≤ msg.request.id.sequence {
      waiting[s] := Some(msg.request)
    }
  }

  /// §4, C1: a new write is ordered after all local writes. C2: every replica applies its dependencies first.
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

  /// An update whose dependencies are missing is dropped. Anti-entropy resends it later.
  on Update {
    if ¬has(clock, msg.write) ∧ covers(clock, msg.write.after) {
      insert msg.write into log
      broadcast Have { clock }
    }
  }

  /// Anti-entropy: a replica sends its version vector and gets the earliest write it lacks, which has no missing dependencies.
  action gossip(peer in Replica) when peer ≠ self { send Have { clock } to peer }

  on Have from peer {
    if level = Strong { known[peer] := join(known[peer], msg.clock) }
    let lacking = { w for w in log where ¬has(msg.clock, w) }
    if lacking ≠ {} { reply Update { write: choose w in lacking where ∀ o ∈ lacking: ¬isLater(w, o) } }
  }
}

/// §4: the session manager, which runs on the client.
process Session as s[1..Sessions] {
  durable sequence: Count = 0
  durable request: Option<Request> = None
  /// A put is retried only at the same replica, because another replica would treat it as a second write.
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

  /// §5: the server's version vector is a conservative estimate of the writes relevant to a read.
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

/// A message that is sent infinitely often is delivered infinitely often.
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
/// Records only writes that were accepted earlier, which is all that the session guarantees need.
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

/// The strong level provides all session guarantees, even if sessions do not request them.
check default { Guarantees = False, InFlight = 2 } expect holds
check strong { Guarantees = False, Sessions = 2, Operations = 3 } checks Linearizable expect holds
check faults { Keys = 2, restart.total = 1 } checks Linearizable, SeenForEver expect holds
check unavailable { Connected = False, Operations = 1 } expect violates BasicallyAvailable

check causal { level = Causal, Guarantees = False, Replicas = 3 } checks CausalOrder expect holds
check stale { level = Causal, Operations = 1 } expect violates SameEverywhere

check eventual { level = Eventual, Guarantees = False } checks Convergence expect holds
check available { level = Eventual, Guarantees = False, Connected = False } checks BasicallyAvailable expect holds
check effectFirst { level = Eventual, Guarantees = False, Replicas = 3 } expect violates CausalOrder

/// Each session guarantee holds when it is requested, and can be violated when it is not.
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
/// Like `default`, but with one message in flight, for a quick search.
check small { Guarantees = False } expect holds
