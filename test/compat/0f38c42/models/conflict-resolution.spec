use "../spec/eventual.spec"

/// Conflict resolution: replicas accept writes without asking each other, send each other what they hold, and have to make one
/// of two. The policies are the document's: the last write wins (Thomas, TODS 1979: the greater timestamp), the first write
/// wins, conflicting values are merged (all of them are kept until a write has seen them), or a rule of one's own. These are
/// state-based replicated data types (Shapiro, Preguiça, Baquero & Zawirski, SSS 2011): what a replica holds only grows in some
/// order, and two states have a least upper bound. So replicas converge, although messages are lost, late, or come twice.
///
/// Two policies are wrong, and wide-spread: to take what comes last, and to keep what came first. There the outcome depends on
/// the order of arrival.
model ConflictResolution
  cites "Day 49: 高级分布式系统语义分析", "ResolutionStrategy"
  cites "06-软件架构理论体系-分布式系统理论", "§2.2"
  cites "Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011", "§2"

param Replicas = 3
/// How often each replica is written to.
param Writes = 1
/// How many messages may be on their way at the same time.
param InFlight = 1

type Policy = LastWrite | FirstWrite | Merge | Custom | LastArrival | FirstArrival
param policy: Policy = LastWrite

type Count = 0..Writes
/// Lamport's logical clock (CACM 1978).
type Time = 0..Replicas*Writes
/// A value as it was written: where, when, and which writes of each replica had been seen by then (a version vector).
type Version = { writer: Replica, time: Time, clock: Map<Replica, Count> }
type Versions = Set<Version, Replicas * Writes>

message State { versions: Versions, time: Time, clock: Map<Replica, Count> } from Replica to Replica

network unordered capacity InFlight overflow drop  // what does not fit is lost

process Replica as n[1..Replicas] ordered {
  /// What a read returns: one version, or several that are in conflict.
  durable versions: Versions = {}
  durable time: Time = 0
  durable clock: Map<Replica, Count> = { r: 0 for r in Replica }

  /// A client writes. It has seen what this replica holds.
  action write when clock[self] < Writes {
    time += 1
    clock[self] += 1
    let version = { writer: self, time: time, clock: clock }
    versions := if policy ∈ {LastArrival, FirstArrival} then {version} else resolve(versions, {version})
    insert version into written
  }

  /// A replica sends its state to another one, again and again.
  action send(peer in Replica) when peer ≠ self ∧ versions ≠ {} { send State { versions, time, clock } to peer }

  /// §2: merge, the least upper bound of the two states.
  on State {
    versions := resolve(versions, msg.versions)
    time := max(time, msg.time)
    clock := { r: max(clock[r], msg.clock[r]) for r in Replica }
  }
}

/// Thomas: timestamps are ordered by time, and of equal times by the replica.
define isLater(v: Version, w: Version) = v.time > w.time ∨ (v.time = w.time ∧ v.writer > w.writer)

/// Whoever wrote v had seen w: w is no conflict, it is replaced.
define replaces(v: Version, w: Version) = v ≠ w ∧ ∀ r ∈ Replica: v.clock[r] ≥ w.clock[r]

define resolve(mine: Versions, theirs: Versions): Versions = match policy {
  LastWrite: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬isLater(w, v) },
  FirstWrite: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬isLater(v, w) },
  Merge: { v for v in mine ∪ theirs where ∀ w ∈ mine ∪ theirs: ¬replaces(w, v) },
  // A rule of one's own: the replica with the higher number has priority, and of its writes the last.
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

/// Every write, whatever became of it.
ghost written: Versions = {}

/// §2, strong eventual consistency: replicas that have received the same writes hold the same, in whatever order these came.
invariant StrongConvergence cites "Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011", "§2": ∀ r, q ∈ Replica:
  r.clock = q.clock → r.versions = q.versions

/// Nothing is held that nobody wrote.
invariant OnlyWhatWasWritten: ∀ r ∈ Replica: r.versions ⊆ written

/// Thomas: of two writes of which the later has seen the earlier, the later wins wherever it has been received.
invariant LastWins:
  policy = LastWrite
    → ∀ r ∈ Replica, v ∈ r.versions, w ∈ written: r.clock[w.writer] ≥ w.clock[w.writer] → ¬replaces(w, v)

/// Merging loses no write: each one that a replica has received is still there, or was replaced by one that had seen it.
invariant NoLostWrite:
  policy = Merge
    → ∀ r ∈ Replica, w ∈ written: r.clock[w.writer] ≥ w.clock[w.writer] → ∃ v ∈ r.versions: v = w ∨ replaces(v, w)

satisfies EventualConsistency with {
  Replica = Replica,
  Answer = Versions,
  read = { r: r.versions for r in Replica },
  writing = ∃ r ∈ Replica: r.clock[r] < Writes
}

/// Clients write what they have to write; a message that is sent again and again arrives again and again.
fair weak Replica.write, heal
fair strong Replica.send for each peer
fair strong deliver State for each from, to

reachable InConflict: ∃ v, w ∈ written: v ≠ w ∧ ¬replaces(v, w) ∧ ¬replaces(w, v)
reachable Replaced: ∃ v, w ∈ written: replaces(v, w)
reachable EveryoneHasSeenAll: ∀ r, q ∈ Replica: r.clock[q] = Writes

check default { } expect holds
check firstWrite { policy = FirstWrite } expect holds
check merge { policy = Merge } expect holds
check custom { policy = Custom } expect holds
check lastArrival { policy = LastArrival } expect violates StrongConvergence
check firstArrival { policy = FirstArrival } expect violates StrongConvergence
check diverges { policy = LastArrival } checks Convergence expect violates Convergence
/// A partition that heals: both sides go on, and agree afterwards.
check partitioned { policy = Merge, Replicas = 2, Writes = 2, partition.total = 1, duplication.total = 1 } expect holds
check deep { policy = Merge, Writes = 2 } expect holds
