use "../spec/objects/register.spec"
use "../spec/quorum.spec"

/// A register on N replicas with read quorums of R and write quorums of W (Gifford). There are no locks. Each operation
/// first queries for the newest copy and then stores either that copy or its successor (Attiya, Bar-Noy & Dolev,
/// extended to multiple writers by Lynch & Shvartsman). For a read, the second phase is read repair.
///
/// If R + W ≤ N, reads can miss acknowledged writes, and a new write can lose to an older one. R + W > N alone is not
/// enough for linearizability either: a read must also wait for its repair to complete.
model QuorumReplication
  cites "06-软件架构理论体系-分布式系统理论", "§5.2"
  cites "Gifford, Weighted Voting for Replicated Data, SOSP 1979"
  cites "Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 1995"

param Replicas = 3
param Coordinators = 2
param Values = 1
/// The total number of operations across all coordinators. This bounds the search; the protocol has no such limit.
param Operations = 2
/// The maximum number of messages in flight.
param InFlight = 1

type Level = One | Quorum | All
param reads: Level = Quorum
param writes: Level = Quorum
/// If False, a read returns without waiting for its repair.
param AwaitsRepair = True

define size(level: Level) = match level { One: 1, Quorum: Replicas div 2 + 1, All: Replicas }
define R = size(reads)
define W = size(writes)

type Value = symmetric v[1..Values]
type Count = 0..Operations
/// Concurrent writes may choose the same version, so the writer and its round break ties.
type Copy = { version: Count, writer: 0..Coordinators, round: Count, value: Option<Value> }

define blank: Copy = { version: 0, writer: 0, round: 0, value: None }
define isNewer(a: Copy, b: Copy) =
  if a.version ≠ b.version
    then a.version > b.version
    else if a.writer ≠ b.writer then a.writer > b.writer else a.round > b.round

message Query { round: Count } from Coordinator to Replica
message Holds { round: Count, copy: Copy } from Replica to Coordinator
message Store { round: Count, copy: Copy } from Coordinator to Replica
message Stored { round: Count } from Replica to Coordinator

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

process Replica as r[1..Replicas] {
  durable copy: Copy = blank

  on Query { reply Holds { round: msg.round, copy } }

  /// The replica also acknowledges an older copy, which counts as stored and already overwritten.
  on Store {
    if isNewer(msg.copy, copy) { copy := msg.copy }
    reply Stored { round: msg.round }
  }
}

process Coordinator as c[1..Coordinators] ordered {
  /// Numbers the operations, so that a late response is not attributed to the next operation.
  durable round: Count = 0
  durable phase: Idle | Querying | Storing = Idle
  durable writing: Option<Value> = None  // None during a read
  durable chosen: Copy = blank  // the copy to store in the second phase
  volatile heard: Set<Replica> = {}
  volatile newest: Copy = blank
  volatile holders: Set<Replica> = {}  // the replicas that hold `newest`, and later `chosen`
  /// The values of `lastWritten` and `lastRead` when the operation began.
  ghost writtenBefore: Copy = blank
  ghost readBefore: Copy = blank

  action read when phase = Idle bound round < Operations { invoke ops.read(); begin(None) }
  action write(value in Value) when phase = Idle bound round < Operations {
    invoke ops.write(value)
    begin(Some(value))
  }

  procedure begin(value: Option<Value>) {
    round += 1
    phase := Querying
    writing := value
    broadcast Query { round }
    writtenBefore := lastWritten
    readBefore := lastRead
  }

  on Holds from replica {
    if phase ≠ Querying ∨ msg.round ≠ round { return }
    insert replica into heard
    if isNewer(msg.copy, newest) { newest := msg.copy; holders := {} }
    if msg.copy = newest { insert replica into holders }
    if len(heard) ≥ R { propagate() }
  }

  /// A write stores the next version. A read writes back the newest copy, unless its responses agree and form a write quorum.
  procedure propagate() {
    phase := Storing
    if writing = None {
      chosen := newest
      lastAsked := heard
    } else {
      chosen := { version: newest.version + 1, writer: index(self), round: round, value: writing }
      holders := {}
    }
    if holders ≠ heard ∨ len(holders) < W { broadcast Store { round, copy: chosen } to Replica ∖ holders }
    heard := {}
    newest := blank
  }

  on Stored from replica { if phase = Storing ∧ msg.round = round { insert replica into holders } }

  action answer when phase = Storing ∧ (len(holders) ≥ W ∨ (writing = None ∧ ¬AwaitsRepair)) {
    if writing = None { lastRead := newer(chosen, lastRead) } else { lastWritten := newer(chosen, lastWritten) }
    respond ops with chosen.value
    phase := Idle
    writing := None
    chosen := blank
    holders := {}
    writtenBefore := blank
    readBefore := blank
  }

  action retry when phase ≠ Idle {
    if phase = Querying { broadcast Query { round } to Replica ∖ heard } else {
      broadcast Store { round, copy: chosen } to Replica ∖ holders
    }
  }
}

fault loss
fault duplication { total: 0 }
fault restart { total: 0 }

constraint sum(c.round for c in Coordinator) ≤ Operations

define newer(a: Copy, b: Copy) = if isNewer(a, b) then a else b
/// The newest acknowledged write, the newest copy returned by a read, and the replicas that responded to the last read.
ghost lastWritten: Copy = blank
ghost lastRead: Copy = blank
ghost lastAsked: Set<Replica> = {}

define readers = { c for c in Coordinator where c.phase = Storing ∧ c.writing = None }
define writers = { c for c in Coordinator where c.phase = Storing ∧ c.writing ≠ None }

history ops: Register by Coordinator
invariant Linearizable: linearizable(ops)

/// The next three invariants each rule out one anomaly. A read returns nothing older than a write acknowledged before it began.
invariant NoStaleRead: ∀ c ∈ readers: ¬isNewer(c.writtenBefore, c.chosen)
/// A read returns nothing older than the result of a read that completed before it began.
invariant NoInversion: ∀ c ∈ readers: ¬isNewer(c.readBefore, c.chosen)
/// A write supersedes every write that was acknowledged before it began.
invariant NoLostWrite: ∀ c ∈ writers: isNewer(c.chosen, c.writtenBefore)
/// At every level, copies are totally ordered, so repairs make the replicas converge.
invariant Repairable: ∀ r, q ∈ Replica: r.copy = q.copy ∨ isNewer(r.copy, q.copy) ∨ isNewer(q.copy, r.copy)

satisfies Quorums with {
  Replica = Replica,
  acknowledged = { r for r in Replica where lastWritten ≠ blank ∧ ¬isNewer(lastWritten, r.copy) },
  answered = lastAsked,
  enoughToRead = { s for s in subsets(Replica) where len(s) = R },
  enoughToWrite = { s for s in subsets(Replica) where len(s) = W }
}

reachable ReadsAWrite: lastRead ≠ blank ∧ lastAsked ≠ {}

/// A write has reached only r1. A read that finds it there writes it back to a quorum before returning.
run readRepair {
  c1.write(v1)
  deliver Query to r1; deliver Holds
  c1.retry
  deliver Query to r2; deliver Holds
  deliver Store to r1; deliver Stored
  c2.read
  deliver Query to r1; deliver Holds
  c2.retry
  deliver Query to r3; deliver Holds
  expect disabled c2.answer
  deliver Store from c2 to r3; deliver Stored
  c2.answer
  expect r3.copy.value = Some(v1)
}

check default { InFlight = 2 } expect holds
/// Three operations, enough for two reads during an unfinished write.
check three { Operations = 3 } checks Linearizable, NoInversion expect holds
check faults { Coordinators = 1, InFlight = 2, restart.total = 1 } expect holds
check readOne { Values = 2, reads = One, writes = All } checks Linearizable expect holds
check writeOne { reads = All, writes = One } checks Linearizable expect holds
/// With R + W ≤ N, a client can even miss its own write.
check stale for reads in {One, Quorum}, writes in {One, Quorum} where reads = One ∨ writes = One { Coordinators = 1 }
  expect violates Linearizable
check lost { Replicas = 2, reads = One, writes = One } expect violates NoLostWrite
check disjoint { writes = One } expect violates Overlap
check repairable { reads = One, writes = One, Coordinators = 1 } checks Repairable expect holds
/// R + W > N is not enough if reads do not wait for their repair.
check inversion { AwaitsRepair = False, Replicas = 2, reads = One, Operations = 3 } expect violates NoInversion
check deep { Operations = 3, InFlight = 2 } expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { } expect holds
