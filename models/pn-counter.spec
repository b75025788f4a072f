use "../spec/eventual.spec"
use "../spec/objects/counter.spec"

/// A PN-counter, which any replica can increment or decrement, even during a partition. Each replica counts its own
/// increments in P and its decrements in N. Entries only grow, so merging by maximum tolerates states that are delayed,
/// duplicated or relayed. Shapiro et al. send states forever; this model stops once they are acknowledged.
model PnCounter
  cites "分布式系统深度分析", "分布式计数器"
  cites "Rust分布式系统深度分析 2025版", "DistributedCounter"
  cites "Shapiro, Preguiça, Baquero & Zawirski, A comprehensive study of CRDTs, INRIA RR-7506, 2011", "§3.1.3"

param Replicas = 2
/// The maximum amount of a single increment or decrement.
param MaxAmount = 1
/// The maximum total amount of all increments and decrements.
param MaxCount = 3
param InFlight = 1
/// §3.1.4: whether a replica refuses a decrement that would make its local value negative.
param Guarded = False

type Amount = 1..MaxAmount
type Tally = 0..MaxCount
type Vector = Map<Replica, Tally>
type Count = -MaxCount..MaxCount

message State { P: Vector, N: Vector } from Replica to Replica
message Ack { version: Tally } from Replica to Replica

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

history ops: Counter by Replica

process Replica as n[1..Replicas] {
  durable P: Vector = { r: 0 for r in Replica }
  durable N: Vector = { r: 0 for r in Replica }
  /// The latest version of this replica's state that each peer has acknowledged.
  volatile acked: Vector = { r: 0 for r in Replica }

  define value = sum(P[r] - N[r] for r in Replica)

  action increment(amount in Amount) bound added + removed + amount ≤ MaxCount {
    P[self] += amount
    added += amount
    answer(amount)
  }
  action decrement(amount in Amount) when Guarded → amount ≤ value bound added + removed + amount ≤ MaxCount {
    N[self] += amount
    removed += amount
    answer(-amount)
  }
  procedure answer(change: Count) { invoke ops.addAndGet(change); respond ops with value }

  define owes(peer: Replica) = peer ≠ self ∧ acked[peer] < versionOf(P, N)
  action send(peer in Replica) when owes(peer) { send State { P, N } to peer }

  /// Merge: the least upper bound.
  on State {
    P := { r: max(P[r], msg.P[r]) for r in Replica }
    N := { r: max(N[r], msg.N[r]) for r in Replica }
    reply Ack { version: versionOf(msg.P, msg.N) }
  }
  on Ack from peer { acked[peer] := max(acked[peer], msg.version) }
}

/// A version number for a state. Unlike the counter's value, it increases with every change.
define versionOf(plus: Vector, less: Vector) = sum(plus[r] + less[r] for r in Replica)

fault loss
fault duplication { total: 0 }
fault partition { total: 0 }
fault restart { total: 1 }

/// The total increments and decrements that clients have requested across all replicas.
state added: Tally = 0
state removed: Tally = 0

/// §2.3.1: a replica's state only moves up in the semilattice.
step invariant Monotonic: ∀ r, q ∈ Replica: r.P[q] ≥ old(r.P[q]) ∧ r.N[q] ≥ old(r.N[q])

invariant NothingCountsTwice: ∀ r ∈ Replica:
  sum(r.P[q] for q in Replica) ≤ added ∧ sum(r.N[q] for q in Replica) ≤ removed

define isQuiet = ∀ r, q ∈ Replica: ¬r.owes(q)
/// Once no replica has anything left to send, every replica reflects every update.
invariant Exact: isQuiet → ∀ r ∈ Replica: r.value = added - removed
property FallsQuiet: ◇ □ isQuiet
terminal when isQuiet

/// Neither of these two invariants can be guaranteed without coordination (§3.1.4).
invariant Linearizable: linearizable(ops)
invariant NeverNegative: Guarded → ∀ r ∈ Replica: r.value ≥ 0

satisfies EventualConsistency with {
  Replica = Replica,
  Answer = Count,
  read = { r: r.value for r in Replica },
  writing = False  // every behaviour has finitely many writes, so every behaviour must converge
}

/// A message that is sent infinitely often is delivered infinitely often.
fair weak heal
fair strong Replica.send for each peer
fair strong deliver State for each from, to
fair strong deliver Ack for each from, to

reachable Apart: ∃ r, q ∈ Replica: r.value > 0 ∧ q.value < 0

check default { InFlight = 2 }
  checks Monotonic, NothingCountsTwice, Exact, FallsQuiet, Convergence, Apart, deadlock
  expect holds
check three { Replicas = 3, MaxCount = 2, restart.total = 0 } checks Monotonic, NothingCountsTwice, Exact expect holds
check partitioned {
  MaxCount = 2,
  MaxAmount = 2,
  InFlight = 2,
  partition.total = 1,
  duplication.total = 1,
  restart.total = 0
}
  checks NothingCountsTwice, Exact, Convergence
  expect holds
check stale { } checks Linearizable expect violates Linearizable
/// The counter is 1, and two replicas decrement it concurrently.
check overdrawn { Guarded = True } checks NeverNegative expect violates NeverNegative
check deep { MaxCount = 5, InFlight = 2, restart.total = 0 }
  checks Monotonic, NothingCountsTwice, Exact, Convergence
  expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { } checks Monotonic, NothingCountsTwice, Exact, FallsQuiet, Convergence, Apart, deadlock expect holds
