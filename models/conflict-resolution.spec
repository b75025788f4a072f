use "../spec/eventual.spec"

/// Conflict resolution. Replicas accept writes without coordination, exchange their states, and merge them. The policies
/// come from Day 49 and Systems Theory §2.2 (see docs/sources.md): last write wins (the greater timestamp; Thomas, TODS
/// 1979), first write wins, merge (keep all conflicting values until a later write supersedes them), and a custom rule.
/// Each is a state-based CRDT (Shapiro, Preguiça, Baquero & Zawirski, SSS 2011): a replica's state only grows, and any
/// two states have a least upper bound. Replicas therefore converge even if messages are lost, delayed or duplicated.
///
/// The model also includes two common but incorrect policies: keep the value that arrives last, and keep the value that
/// arrived first. Their result depends on the order of arrival.
model ConflictResolution
  cites "Day 49: 高级分布式系统语义分析", "ResolutionStrategy"
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011", "§2"

param Replicas = 3
/// The number of writes at each replica.
param Writes = 1
/// If True, clients never stop writing, as in a real system, and `Writes` only bounds the search.
param Endless = False
/// The maximum number of messages in flight.
param InFlight = 1

type Policy = LastWrite | FirstWrite | Merge | Custom | LastArrival | FirstArrival
param policy: Policy = LastWrite

type Count = 0..Writes
/// Lamport's logical clock (CACM 1978).
type Time = 0..Replicas*Writes
/// A written value: its writer, its logical time, and a version vector of the writes that the writer had seen.
type Version = { writer: Replica, time: Time, clock: Map<Replica, Count> }
type Versions = Set<Version, Replicas * Writes>

message State { versions: Versions, time: Time, clock: Map<Replica, Count> } from Replica to Replica

network unordered capacity InFlight overflow drop  // messages beyond the capacity are lost

process Replica as n[1..Replicas] ordered {
  /// The result of a read: one version, or several conflicting versions.
  durable versions: Versions = {}
  durable time: Time = 0
  durable clock: Map<Replica, Count> = { r: 0 for r in Replica }

  /// A client write. The client has seen this replica's current state.
  action write when Endless ∨ clock[self] + 1 ∈ Count bound clock[self] < Writes {
    time += 1
    clock[self] += 1
    let version = { writer: self, time: time, clock: clock }
    versions := if policy ∈ {LastArrival, FirstArrival} then {version} else resolve(versions, {version})
    insert version into written
  }

  /// Anti-entropy: a replica may send its state to any peer at any time.
  action send(peer in Replica) when peer ≠ self ∧ versions ≠ {} { send State { versions, time, clock } to peer }

  /// §2: merge, the least upper bound of the two states.
  on State {
    versions := resolve(versions, msg.versions)
    time := max(time, msg.time)
    clock := { r: max(clock[r], msg.clock[r]) for r in Replica }
  }
}

/// Thomas's timestamp order: by time, with ties broken by replica.
define isLater(v: Version, w: Version) = v.time > w.time ∨ (v.time = w.time ∧ v.writer > w.writer)

/// v supersedes w if the writer of v had seen w. The two are then not in conflict.
define replaces(v: Version, w: Version) = v ≠ w ∧ ∀ r ∈ Replica: v.clock[r] ≥ w.clock[r]

define resolve(mine: Versions, theirs: Versions): Versions = match policy {
  LastWrite: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬isLater(w, v) },
  FirstWrite: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬isLater(v, w) },
  Merge: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬replaces(w, v) },
  // An example of a custom rule: the highest-numbered replica wins, and among its writes the latest.
  Custom: {
    v
    for v in mine ∪ theirs
    where ∀ w ∈ mine ∪ theirs: v.writer > w.writer ∨ (v.writer = w.writer ∧ ¬isLater(w, v))
  },
  LastArrival: theirs,
  FirstArrival: if mine = {} then theirs else mine
}

fault loss
fault duplication { total: 0 }
fault partition { total: 0 }
fault restart { total: 0 }

/// Every write ever made, including those that were superseded.
ghost written: Versions = {}

/// §2, strong eventual consistency: replicas that have received the same writes, in any order, have the same state.
invariant StrongConvergence cites "Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011", "§2": ∀ r, q ∈ Replica:
  r.clock = q.clock → r.versions = q.versions

/// Replicas hold only values that were written.
invariant OnlyWhatWasWritten: ∀ r ∈ Replica: r.versions ⊆ written

/// Last write wins (Thomas): a replica never keeps a version once it has received a write that supersedes it.
invariant LastWins:
  policy = LastWrite
    → ∀ r ∈ Replica, v ∈ r.versions, w ∈ written: r.clock[w.writer] ≥ w.clock[w.writer] → ¬replaces(w, v)

/// First write wins: a replica never keeps a version whose writer had seen another write.
invariant FirstWins: policy = FirstWrite → ∀ r ∈ Replica, v ∈ r.versions, w ∈ written: ¬replaces(v, w)

/// Merging keeps several versions only if they are concurrent.
invariant OnlyConflictsStay: policy = Merge → ∀ r ∈ Replica: ∀ v, w ∈ r.versions: ¬replaces(v, w)

/// Merging loses no write: every write that a replica has received is still present or has been superseded.
invariant NoLostWrite:
  policy = Merge
    → ∀ r ∈ Replica, w ∈ written: r.clock[w.writer] ≥ w.clock[w.writer] → ∃ v ∈ r.versions: v = w ∨ replaces(v, w)

satisfies EventualConsistency with {
  Replica = Replica,
  Answer = Versions,
  read = { r: r.versions for r in Replica },
  writing = False  // every behaviour has finitely many writes, so every behaviour must converge
}

fair weak Replica.write when Endless
/// A message that is sent infinitely often is delivered infinitely often.
fair weak heal
fair strong Replica.send for each peer
fair strong deliver State for each from, to

reachable InConflict: ∃ v, w ∈ written: v ≠ w ∧ ¬replaces(v, w) ∧ ¬replaces(w, v)
reachable Replaced: ∃ v, w ∈ written: replaces(v, w)
reachable EveryoneHasSeenAll: ∀ r, q ∈ Replica: r.clock[q] = Writes

check default { InFlight = 2 } expect holds
check firstWrite { policy = FirstWrite } expect holds
check merge { policy = Merge } expect holds
check custom { policy = Custom } expect holds
check lastArrival { policy = LastArrival } expect violates StrongConvergence
check firstArrival { policy = FirstArrival } expect violates StrongConvergence
check diverges { policy = LastArrival } expect violates Convergence
/// Both sides accept writes during a partition, and converge after it heals.
check partitioned { policy = Merge, Replicas = 2, Writes = 2, partition.total = 1, duplication.total = 1 } expect holds
check deep { policy = Merge, Writes = 2 } expect holds
/// Like `default`, but with one message in flight, for a quick search.
check small { } expect holds
