use "../spec/eventual.spec"
use "../spec/objects/counter.spec"

/// A counter that goes up and down at any replica, also at one that is cut off. Each replica counts its own increments in P and
/// its decrements in N. Both only grow, so that the larger of two entries is the newer one, and a state may arrive late, twice
/// or through a third replica. The report sends states for ever; here they are sent until they are acknowledged.
model PnCounter
  cites "分布式系统深度分析", "分布式计数器"
  cites "Rust分布式系统深度分析 2025版", "DistributedCounter"
  cites "Shapiro, Preguiça, Baquero & Zawirski, A comprehensive study of CRDTs, INRIA RR-7506, 2011", "§3.1.3"

param Replicas = 2
/// The most that one update adds or takes away.
param MaxAmount = 1
/// The most that all of them do together.
param MaxCount = 3
param InFlight = 1
/// §3.1.4: a replica refuses to go below zero, as far as it can see.
param Guarded = False

type Amount = 1..MaxAmount
type Tally = 0..MaxCount
type Vector = Map<Replica, Tally>
type Count = -MaxCount..MaxCount

message State { P: Vector, N: Vector } from Replica to Replica
message Ack { version: Tally } from Replica to Replica

network unordered capacity InFlight overflow drop  // what does not fit is lost

history ops: Counter by Replica

process Replica as n[1..Replicas] {
  durable P: Vector = { r: 0 for r in Replica }
  durable N: Vector = { r: 0 for r in Replica }
  /// The latest version of this replica that each peer is known to have.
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

/// Grows with each change of a replica, which its value does not.
define versionOf(plus: Vector, less: Vector) = sum(plus[r] + less[r] for r in Replica)

fault loss
fault duplication { total: 0 }
fault partition { total: 0 }
fault restart { total: 1 }

/// What clients have asked for, at all replicas together.
state added: Tally = 0
state removed: Tally = 0

/// §2.3.1: states only go up in their semilattice.
step invariant Monotonic: ∀ r, q ∈ Replica: r.P[q] ≥ old(r.P[q]) ∧ r.N[q] ≥ old(r.N[q])

invariant NothingCountsTwice: ∀ r ∈ Replica:
  sum(r.P[q] for q in Replica) ≤ added ∧ sum(r.N[q] for q in Replica) ≤ removed

define isQuiet = ∀ r, q ∈ Replica: ¬r.owes(q)
/// When nobody has anything to send, every update counts everywhere.
invariant Exact: isQuiet → ∀ r ∈ Replica: r.value = added - removed
property FallsQuiet: ◇ □ isQuiet
terminal when isQuiet

/// Neither is to be had without asking the others (§3.1.4).
invariant Linearizable: linearizable(ops)
invariant NeverNegative: Guarded → ∀ r ∈ Replica: r.value ≥ 0

satisfies EventualConsistency with {
  Replica = Replica,
  Answer = Count,
  read = { r: r.value for r in Replica },
  writing = added + removed < MaxCount
}

/// A message that is sent again and again arrives again and again.
fair weak heal
fair strong Replica.send for each peer
fair strong deliver State for each from, to
fair strong deliver Ack for each from, to

reachable Apart: ∃ r, q ∈ Replica: r.value > 0 ∧ q.value < 0

check default { } checks Monotonic, NothingCountsTwice, Exact, FallsQuiet, Convergence, Apart, deadlock expect holds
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
/// Two replicas each take away the one that there is.
check overdrawn { Guarded = True } checks NeverNegative expect violates NeverNegative
check deep { MaxCount = 5, InFlight = 2, restart.total = 0 }
  checks Monotonic, NothingCountsTwice, Exact, Convergence
  expect holds
