use "../spec/eventual.spec"
use "../spec/objects/register.spec"

/// Chain replication. Updates enter at the head and propagate down the chain, and the tail replies to all updates and
/// queries. Servers are fail-stop. A master removes failed servers from the chain and adds new servers after the tail.
///
/// The paper assumes reliable FIFO links. Here messages may be lost, delayed or duplicated, so they carry a sequence number
/// and the chain's epoch. Servers also have disks: one that restarts before the master detects its failure keeps its position.
model ChainReplication
  cites "van Renesse & Schneider, Chain Replication for Supporting High Throughput and Availability, OSDI 2004", "§3"
  cites "分布式架构理论", "ReplicationStrategy::ChainReplication"

param Servers = 3
/// The number of servers in the initial chain. The others ask to join later.
param Founders = Servers
param Updates = 1
/// Each failure causes up to two reconfigurations, and each new server causes one.
param Epochs = 6
param Incarnations = 3

type Update = symmetric u[1..Updates]
type Answer = Option<Update>
type Number = 0..Updates
type Hist = Seq<Update, Updates>
type Epoch = 0..Epochs
/// The number of times a server has started. The master records 0 for an unknown server.
type Incarnation = 0..Incarnations
type Chain = Seq<Server, Servers>

message Forward { epoch: Epoch, number: Number, update: Update } from Server to Server
message Ack { epoch: Epoch, number: Number } from Server to Server
message Copy { epoch: Epoch, hist: Hist } from Server to Server
message Join { incarnation: Incarnation } from Server to Master
message Copied { epoch: Epoch } from Server to Master
message Configure { epoch: Epoch, chain: Chain, extending: Bool, incarnation: Incarnation } from Master to Server

network set

/// An operation spans from its arrival to the first reply. Clients see a longer interval, which only permits more linearizations.
type Client = Writer(update: Update) | Reader
history ops: Register by Client with { Value = Update }

define founders: Chain = [s for s in Server where index(s) ≤ Founders]

process Master as master {
  durable epoch: Epoch = 0
  durable chain: Chain = founders
  /// Whether the last server in the chain is new and may not have the history yet.
  durable extending: Bool = False
  durable incarnations: Map<Server, Incarnation> = { s: if s ∈ founders then 1 else 0 for s in Server }

  /// The servers known to have every acknowledged update.
  define complete = if extending then toSet(chain) ∖ {last(chain)} else toSet(chain)

  /// §3.1, server failures: removes a failed head, middle or tail server. The last complete server is never removed.
  action notice(server in Server)
      when (¬up(server) ∨ partitioned(self, server)) ∧ server ∈ chain ∧ complete ≠ {server} {
    if server = last(chain) { extending := False }
    chain := [s for s in chain where s ≠ server]
    reconfigure()
  }

  /// §3.1, extending a chain: servers are added at the tail, one at a time.
  on Join from server when msg.incarnation > incarnations[server] ∧ (server ∈ chain ∨ ¬extending) {
    incarnations[server] := msg.incarnation
    if server ∉ chain { append server to chain; extending := True }
    reconfigure()
  }

  on Copied when msg.epoch = epoch { extending := False; announce() }

  procedure reconfigure() { epoch += 1; announce() }

  procedure announce() {
    for s in chain { send Configure { epoch, chain, extending, incarnation: incarnations[s] } to s }
  }
}

process Server as s[1..Servers] ordered {
  durable hist: Hist = []
  /// The number of updates known to have reached the tail. The rest of `hist` is the paper's Sent list.
  durable acked: Number = 0
  durable incarnation: Incarnation = 1
  volatile epoch: Epoch = 0
  volatile chain: Chain = founders
  volatile phase: Outside | Copying | Serving = if self ∈ founders then Serving else Outside

  define place = indexOf(chain, self)
  define isHead = phase = Serving ∧ head(chain) = self
  define isTail = phase = Serving ∧ last(chain) = self
  define value: Answer = if hist = [] then None else Some(last(hist))

  /// §3, update processing. A client that gets no reply retries.
  action update(update in Update) when isHead ∧ update ∉ hist {
    if idle(ops, Writer(update)) { invoke ops.write(update) by Writer(update) }
    append update to hist
    passOn(len(hist))
  }

  on Forward when phase = Serving ∧ msg.epoch = epoch ∧ msg.number = len(hist) + 1 {
    append msg.update to hist
    passOn(len(hist))
  }

  /// §3, reply generation: the tail replies, and every other server forwards the update.
  procedure passOn(first: Int) {
    if isTail {
      acknowledge(len(hist))
    } else {
      for number in first..len(hist) { send Forward { epoch, number, update: hist[number] } to chain[place + 1] }
    }
  }

  on Ack when phase = Serving ∧ msg.epoch = epoch ∧ msg.number > acked { acknowledge(msg.number) }

  procedure acknowledge(number: Number) {
    for u in hist[1..number] { if ¬idle(ops, Writer(u)) { respond ops by Writer(u) } }
    acked := number
    if number > 0 ∧ ¬isHead { send Ack { epoch, number } to chain[place - 1] }
  }

  /// §3, query processing.
  action query when isTail { invoke ops.read() by Reader; respond ops with value by Reader }

  /// §3.1: a server resends Sent to a new successor, or acknowledges it as the new tail. An old tail steps down before copying.
  on Configure when msg.incarnation = incarnation ∧ msg.epoch > epoch {
    epoch := msg.epoch
    chain := msg.chain
    phase := if msg.extending ∧ last(chain) = self then Copying else Serving
    if phase = Copying { return }
    if msg.extending ∧ place = len(chain) - 1 { send Copy { epoch, hist } to last(chain) }
    passOn(acked + 1)
    acknowledge(acked)
  }

  /// A joining server replaces its history, because updates from an earlier chain may never have reached the tail.
  on Copy when phase = Copying ∧ msg.epoch = epoch {
    hist := msg.hist
    phase := Serving
    acknowledge(len(hist))
    send Copied { epoch } to master
  }

  action join when phase = Outside { send Join { incarnation } to master }

  /// Fail-stop: the server may have been removed while it was down, so it discards the old configuration.
  on restart { incarnation += 1; phase := Outside }
}

fault crash { of: Server, total: 1 }
/// As in the paper, the master does not fail by default.
fault restart { of: Master, total: 0 }
fault partition { total: 0 }

invariant Linearizable: linearizable(ops)

invariant SomebodyIsComplete: master.complete ≠ {}

define isBefore(p: Server, q: Server) = indexOf(master.chain, p) < indexOf(master.chain, q)

/// §3.1, Update Propagation Invariant: a server's history is a prefix of the history of each predecessor.
invariant UpdatePropagation: ∀ p, q ∈ master.complete: isBefore(p, q) → p.hist[1..len(q.hist)] = q.hist

/// §3.1, Inprocess Requests Invariant: any update that a server lacks is still in its predecessors' Sent lists.
invariant InprocessRequests: ∀ p, q ∈ master.complete: p.acked ≤ len(q.hist)

satisfies StrongConsistency with {
  Replica = Server,
  Answer = Answer,
  read = { s: s.value for s in Server },
  serving = { s for s in Server where up(s) ∧ s.isTail }
}

fair weak Master, Server

/// As long as a complete server survives, every live server eventually joins the chain and has all its updates acknowledged.
property Settles: ◇ □ ((∃ s ∈ master.complete: up(s)) → ∀ s ∈ up(Server): s ∈ master.complete ∧ s.acked = len(s.hist))

reachable Reordered: head(master.chain) > last(master.chain) ∧ ∀ s ∈ Server: s.acked = Updates
terminal when True

/// The head, the middle server or the tail fails, and may rejoin as the new tail.
check default { Updates = 2 } expect holds
check twoUpdates { Servers = 2, Updates = 2 } checks Linearizable, UpdatePropagation expect holds
/// Two servers ask to join, and any server may fail in the meantime.
check newServers { Founders = 1, crash.restart = False }
  checks SomebodyIsComplete, InprocessRequests, SameEverywhere, Settles
  expect holds
check twoFailures { Servers = 2, crash.total = 2, restart.total = 1 }
  checks InprocessRequests, SameEverywhere
  expect holds
/// Without the fail-stop assumption, a partitioned tail keeps answering queries.
check cutOff { Servers = 2, crash.total = 0, partition.total = 1 } expect violates Linearizable
check deep { Founders = 1, Updates = 2, restart.total = 1 }
  checks Linearizable, UpdatePropagation, InprocessRequests, SameEverywhere
  expect holds
/// Like `default`, but with one update, for a quick search.
check small { } expect holds
