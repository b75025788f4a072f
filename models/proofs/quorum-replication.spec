use "../quorum-replication.spec"

/// A proof that an operation on the replicated register sees every operation that completed before it began, for any
/// number of replicas, coordinators and operations, and with any restarts, loss and duplication. It assumes that the
/// members are fixed, that quorums are majorities, and that reads wait for their repair. It does not cover `Linearizable`.
///
/// An operation completes only when a write quorum has its copy, and a replica's copy never gets older. A later operation
/// hears from a read quorum. One replica is in both, and reports that copy or a newer one.
model QuorumReplicationProof from QuorumReplication
  cites "Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 1995"

/// The newest copy of any completed operation, and the write quorum that acknowledged it.
ghost completed: Copy = blank
ghost keepers: Set<Replica> = Replica

process Coordinator {
  /// The values of `completed` and `keepers` when the operation began.
  ghost floor: Copy = blank
  ghost witnesses: Set<Replica> = Replica
  /// The read quorum of the operation's first phase.
  ghost sources: Set<Replica> = Replica

  after propagate { sources := old(heard) }
  after begin { floor := completed; witnesses := keepers }
  after answer { if isNewer(old(chosen), completed) { completed := old(chosen); keepers := old(holders) } }
}

/// The same as `¬isNewer(b, a)`. The solver applies a lemma about messages more readily if its conditions are inequalities.
define covers(a: Copy, b: Copy) =
  a.version ≥ b.version ∧ (a.version ≤ b.version → a.writer ≥ b.writer ∧ (a.writer ≤ b.writer → a.round ≥ b.round))
define allHave(replicas: Set<Replica>, copy: Copy) = ∀ r ∈ replicas: covers(r.copy, copy)

lemma MembersAreFixed: ∀ c ∈ Coordinator: c.view = firstView ∧ c.used = firstView ∧ ¬c.transfers
lemma StartsAfresh: ∀ c ∈ Coordinator: (c.phase ≠ Querying → c.heard = {}) ∧ (c.phase = Idle → c.holders = {})

// ------------------------------------------------------------------------------- a write quorum keeps a completed copy

/// No message belongs to a future round, so a response of the current round was sent during the current operation.
lemma QueriesArePast: ∀ c ∈ Coordinator, n ∈ Count:
  inFlight(Query { round: n } from c) ∨ inFlight(Holds { round: n } to c) → n ≤ c.round
define hasChosen(c: Coordinator, n: Count) = n < c.round ∨ (n ≤ c.round ∧ c.phase ≠ Querying)
define isStoring(c: Coordinator, n: Count) = n ≥ c.round ∧ c.phase = Storing

lemma ReportsAreTrue: ∀ r ∈ Replica, x ∈ Copy: inFlight(Holds { copy: x } from r) → covers(r.copy, x)
lemma StoresCarryTheChoice: ∀ c ∈ Coordinator, n ∈ Count, x ∈ Copy:
  inFlight(Store { round: n, copy: x } from c) → hasChosen(c, n) ∧ (isStoring(c, n) → x = c.chosen)
lemma StoredIsTrue using StoresCarryTheChoice:
  ∀ c ∈ Coordinator, r ∈ Replica, n ∈ Count:
    inFlight(Stored { round: n } from r to c) → hasChosen(c, n) ∧ (isStoring(c, n) → covers(r.copy, c.chosen))
lemma HoldersHold using StartsAfresh, ReportsAreTrue, StoredIsTrue:
  ∀ c ∈ Coordinator: allHave(c.holders, if c.phase = Querying then c.newest else c.chosen)

lemma KeepersKeep using HoldersHold: allHave(keepers, completed) ∧ ∀ c ∈ Coordinator: allHave(c.witnesses, c.floor)
lemma KeepersAreEnough using MembersAreFixed: len(keepers) ≥ size(writes, Replica)
lemma WitnessesAreEnough using KeepersAreEnough: ∀ c ∈ Coordinator: len(c.witnesses) ≥ size(writes, Replica)

// ---------------------------------------------------------------------------------------------- a read quorum finds it

lemma WitnessesReport using QueriesArePast, KeepersKeep:
  ∀ c ∈ Coordinator, r ∈ c.witnesses, n ∈ Count, x ∈ Copy:
    inFlight(Holds { round: n, copy: x } from r to c) ∧ n ≥ c.round → covers(x, c.floor)
lemma OneWitnessSuffices using StartsAfresh, WitnessesReport:
  ∀ c ∈ Coordinator, r ∈ c.witnesses: r ∈ c.heard → covers(c.newest, c.floor)
/// A read chooses the newest copy that it has heard of, and a write its successor.
define isFresh(c: Coordinator) = if c.writing = None then covers(c.chosen, c.floor) else isNewer(c.chosen, c.floor)
lemma ChoiceFollowsWitness using WitnessesReport, OneWitnessSuffices:
  ∀ c ∈ Coordinator, r ∈ c.witnesses: c.phase = Storing ∧ r ∈ c.sources → isFresh(c)

lemma SourcesAreEnough using MembersAreFixed: ∀ c ∈ Coordinator: len(c.sources) ≥ size(reads, Replica)
/// This is the only lemma that needs R + W > N.
lemma QuorumsMeet using WitnessesAreEnough, SourcesAreEnough:
  ∀ c ∈ Coordinator: len(c.sources) + len(c.witnesses) > Replicas ∧ c.sources ∩ c.witnesses ≠ {}
lemma ChoiceIsFresh using ChoiceFollowsWitness, QuorumsMeet: ∀ c ∈ Coordinator: c.phase = Storing → isFresh(c)

lemma FloorCoversEarlier:
  ∧ covers(completed, lastWritten) ∧ covers(completed, lastRead)
  ∧ ∀ c ∈ Coordinator: covers(c.floor, c.writtenBefore) ∧ covers(c.floor, c.readBefore)

proof default { restart.total = any, duplication.total = any }
  proves NoStaleRead using ChoiceIsFresh, FloorCoversEarlier
  proves NoInversion using ChoiceIsFresh, FloorCoversEarlier
  proves NoLostWrite using ChoiceIsFresh, FloorCoversEarlier

check default { Coordinators = 1 } expect holds
