use "../spec/isolation.spec"
use "serial-execution.spec"

/// Optimistic concurrency control (Kung and Robinson, TODS 1981). In its read phase, a transaction works on private copies. It
/// then validates that no transaction serialized before it has overwritten what it read, and only then writes. A transaction
/// that fails validation restarts. With serial validation (§4), one transaction at a time validates and writes, and the commit
/// order is the serial order. With parallel validation (§5, parameter `Parallel`), no transaction waits for another.
///
/// The operations are the transaction operations of Day 49 (see docs/sources.md): read, write, delete and conditional write.
/// The condition is the doctors-on-call example: an object may be deleted only while another is present. Each transaction on
/// its own preserves the constraint that at least one object is present, and validation ensures that concurrent ones do too.
model OptimisticTransactions
  cites "Day 49: 高级分布式系统语义分析", "execute_distributed_transaction, should_commit"
  cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§2 to §5"

param Transactions = 2
param Objects = 2
/// False: serial validation, §4. True: parallel validation, §5.
param Parallel = False

type Object = symmetric x[1..Objects]
type Content = Present | Absent
/// The stored state of an object, with the number of times it has been written.
type Version = { content: Content, number: 0..Transactions }
type Number = 0..Transactions
type Phase = Idle | Reading | Validating | Writing | Committed

state database: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }
/// §3.2, the transaction number counter: the number of transactions that have finished their write phase.
state counter: Number = 0
/// §5: the transactions that have finished their read phase but not their write phase.
state active: Set<Transaction> = {}

process Transaction as t[1..Transactions] {
  shared phase: Phase = Idle
  /// §3.2 and §5: the transaction number, assigned on completion. 0 means not yet assigned.
  shared number: Number = 0
  /// §2: the private copies of the objects in the read set and in the write set.
  durable copies: Map<Object, Option<Version>> = { o: None for o in Object }
  shared writes: Map<Object, Option<Content>> = { o: None for o in Object }
  durable written: Set<Object> = {}  // the objects written back so far
  durable startNumber: Number = 0
  durable finishNumber: Number = 0
  durable finishActive: Set<Transaction> = {}
  /// The version number that this transaction wrote for each object, or 0. Used only by properties.
  ghost wrote: Map<Object, Number> = { o: 0 for o in Object }

  define readSet = { o for o in Object where copies[o] ≠ None }
  define writeSet = { o for o in Object where writes[o] ≠ None }
  /// The transaction's view of an object: its own write if it has one, otherwise the copy that it read.
  define sees(object: Object): Option<Content> =
    if writes[object] ≠ None
      then writes[object]
      else match copies[object] { Some(version): Some(version.content), None: None }

  // --------------------------------------------------------------------------------------- §2, read phase

  /// tbegin
  action begin when phase = Idle {
    phase := Reading
    startNumber := counter
  }

  /// tread
  action read(object in Object) when phase = Reading ∧ sees(object) = None { copies[object] := Some(database[object]) }

  /// twrite: a blind write, with no preceding read required.
  action write(object in Object) when phase = Reading ∧ writes[object] = None { writes[object] := Some(Present) }

  /// tdelete, on the condition that another object is present.
  action deleteIfAnother(object in Object, other in Object)
      when phase = Reading ∧ object ≠ other ∧ sees(object) = Some(Present) ∧ sees(other) = Some(Present) {
    writes[object] := Some(Absent)
  }

  // ----------------------------------------------------------------------------- §4 and §5, validation phase

  /// The first critical section of tend records which transactions have finished and which are active. In §4 this is the
  /// only critical section, and it lasts until the end of the write phase.
  action end when phase = Reading ∧ (Parallel ∨ active = {}) {
    phase := Validating
    finishNumber := counter
    finishActive := active
    before[self] := { t for t in Transaction where t ≠ self ∧ t.phase ∈ {Validating, Writing, Committed} }
    insert self into active
  }

  /// §3.1: transactions that finished during this one's read phase did not write to its read set (condition 2), and
  /// transactions that may still be writing do not write to its read set or write set (condition 3).
  define isValid =
    (∀ t ∈ Transaction: startNumber < t.number ∧ t.number ≤ finishNumber → writeSetOf(t) ∩ readSet = {})
    ∧ (∀ t ∈ finishActive: writeSetOf(t) ∩ (readSet ∪ writeSet) = {})
  define writeSetOf(t: Transaction) = { o for o in Object where t.writes[o] ≠ None }

  action validate when phase = Validating ∧ isValid { phase := Writing }

  /// A transaction that fails validation discards its copies and restarts.
  action abort when phase = Validating ∧ ¬isValid {
    remove self from active
    for t in Transaction { remove self from before[t] }
    phase := Idle
    copies := { o: None for o in Object }
    writes := { o: None for o in Object }
    startNumber := 0
    finishNumber := 0
    finishActive := {}
  }

  // --------------------------------------------------------------------------------------- §2, write phase

  /// Objects are written back one at a time, so other transactions may read in between.
  action writeBack(object in Object) when phase = Writing ∧ object ∈ writeSet ∖ written {
    database[object] := { content: writes[object].value, number: database[object].number + 1 }
    insert object into written
    wrote[object] := database[object].number
  }

  /// The last critical section of tend.
  action commit when phase = Writing ∧ written = writeSet {
    phase := Committed
    counter += 1
    number := counter
    remove self from active
    for o in writeSet { installed[o] := database[o] }
  }
}

define committed = { t for t in Transaction where t.phase = Committed }

/// For each transaction, those that ended their read phase earlier and so precede it in the serial order.
ghost before: Map<Transaction, Set<Transaction>> = { t: {} for t in Transaction }

/// The number of committed transactions that precede t and wrote o.
define writersBefore(t: Transaction, o: Object) = count(u in committed where u ∈ before[t] ∧ u.wrote[o] > 0)

/// §3.1: the execution is equivalent to a serial one in the order in which the read phases ended. Each transaction
/// reads and overwrites exactly the versions left by its predecessors.
invariant SerialEquivalence cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§3.1": ∀ t ∈ committed, o ∈ Object:
  (t.copies[o] ≠ None → t.copies[o].value.number = writersBefore(t, o))
  ∧ (t.wrote[o] > 0 → t.wrote[o] = writersBefore(t, o) + 1)

/// §2: a committed transaction has written back its entire write set.
invariant CommittedIsWritten: ∀ t ∈ committed, o ∈ t.writeSet: t.wrote[o] > 0

/// The committed state of the database, which excludes writes by transactions that are still in their write phase.
ghost installed: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }

/// §4: with serial validation, each commit corresponds to executing the whole transaction atomically. With parallel validation it
/// may not: a transaction can commit later yet be serialized earlier, having read a since-overwritten version (see `commitOrder`).
refines SerialExecution with {
  database = installed,
  Transaction.done_ = phase = Committed,
  Transaction.copies = if phase = Committed then copies else { o: None for o in Object },
  Transaction.writes = if phase = Committed then writes else { o: None for o in Object }
}

/// t follows u in every equivalent serial order: t read or overwrote a write of u, or overwrote a version that u read.
define comesAfter(t: Transaction, u: Transaction) = ∃ o ∈ Object:
  (u.wrote[o] > 0 ∧ t.copies[o] ≠ None ∧ t.copies[o].value.number ≥ u.wrote[o])
  ∨ (u.wrote[o] > 0 ∧ t.wrote[o] > u.wrote[o])
  ∨ (u.copies[o] ≠ None ∧ t.wrote[o] > u.copies[o].value.number)

satisfies Isolation with {
  Transaction = Transaction,
  committed = committed,
  dependsOn = { t: { u for u in Transaction where u ≠ t ∧ comesAfter(t, u) } for t in Transaction }
}

/// The integrity constraint: at least one object is present whenever no transaction is in its write phase.
satisfies DataIntegrity with {
  valid = (∃ t ∈ Transaction: t.phase = Writing) ∨ ∃ o ∈ Object: database[o].content = Present
}

fair weak Transaction.begin,
  Transaction.end,
  Transaction.validate,
  Transaction.abort,
  Transaction.writeBack,
  Transaction.commit

/// The first transaction to end its read phase has no conflicts, so it always commits.
property SomebodyCommits: ◇ committed ≠ {}
/// §3.3: a transaction that fails validation restarts. With two transactions, the second eventually runs without
/// conflicts. With three, the remaining two can abort each other forever: see the `starves` configuration.
property EveryoneCommits: ◇ committed = Transaction

/// One transaction reads a value written by another.
reachable ReadsWhatIsNew: ∃ t ∈ committed, o ∈ Object: t.copies[o] ≠ None ∧ t.copies[o].value.number > 0
/// Both transactions write the same object, one after the other.
reachable BothWrite: ∃ o ∈ Object: ∀ t ∈ Transaction: t.phase = Committed ∧ t.wrote[o] > 0
/// §5: two transactions that do not conflict are in their write phases at the same time.
reachable WriteTogether:
  ¬Parallel ∨ ∃ t, u ∈ Transaction: t ≠ u ∧ t.phase = Writing ∧ u.phase = Writing ∧ t.writeSet ≠ {} ∧ u.writeSet ≠ {}
reachable Deleted: ∃ o ∈ Object: database[o].content = Absent ∧ active = {}
reachable NotValid: ∃ t ∈ Transaction: t.phase = Validating ∧ ¬t.isValid ∧ active = {t}
reachable InTheWay: ¬Parallel ∨ ∃ t ∈ Transaction: t.phase = Validating ∧ ¬t.isValid ∧ counter = t.startNumber
terminal when committed = Transaction

/// §3: t1 overwrites an object that t2 has read while t2 is still in its read phase, so t2 fails validation and restarts.
run startsAgain {
  t1.begin; t2.begin
  t2.read(x1)
  t1.write(x1)
  t1.end; t1.validate
  t1.writeBack(x1)
  t1.commit
  t2.write(x1)
  t2.end
  expect disabled t2.validate
  t2.abort
  t2.begin
  t2.read(x1)
  expect t2.copies[x1].value.number = 1
  t2.end; t2.validate; t2.commit
  expect t1.number = 1 ∧ t2.number = 2
}

/// Each doctor sees the other on call and tries to leave. The second fails validation.
run doctorsOnCall {
  t1.begin; t2.begin
  t1.read(x1); t1.read(x2)
  t2.read(x1); t2.read(x2)
  t1.deleteIfAnother(x1, x2)
  t2.deleteIfAnother(x2, x1)
  t1.end
  expect disabled t2.end
  t1.validate; t1.writeBack(x1); t1.commit
  t2.end
  expect disabled t2.validate
}

check default { } expect holds
/// §5: all properties except the refinement hold with parallel validation.
check parallel { Parallel = True }
  checks SerialEquivalence, CommittedIsWritten, Isolation, CommittedForEver, Consistency, SomebodyCommits, EveryoneCommits, BothWrite, WriteTogether, Deleted, NotValid, InTheWay, deadlock
  expect holds
/// §5: the commit order can differ from the serial order.
check commitOrder { Parallel = True } expect violates SerialExecution
/// §5 with three transactions that write the same object. One commits, and the other two can livelock: each ends its
/// read phase while the other, which is going to fail validation, is still active.
check starves { Parallel = True, Objects = 1, Transactions = 3 } expect violates EveryoneCommits
/// §5 with three objects.
check deep { Parallel = True, Objects = 3 }
  checks SerialEquivalence, CommittedIsWritten, Isolation, CommittedForEver, Consistency, SomebodyCommits, EveryoneCommits, deadlock
  expect holds
