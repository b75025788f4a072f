use "../spec/isolation.spec"
use "serial-execution.spec"

/// Optimistic concurrency control after Kung and Robinson (TODS 1981): a transaction works on copies of its own in its read phase,
/// then checks that nobody whom it comes after has written what it has read, and only then writes. A transaction that is not
/// valid starts again. With serial validation (§4) one transaction at a time validates and writes, and whoever commits first
/// comes first. With parallel validation (§5, the parameter `Parallel`) nobody waits for anybody.
///
/// The operations are those of the document: read, write, delete, conditional write. The condition here is that of the
/// doctors on call: an object may be deleted only while another one is there. One object must always be there, and each
/// transaction by itself sees to it; that they do so together is what validation is for.
model OptimisticTransactions
  cites "Day 49: 高级分布式系统语义分析", "execute_distributed_transaction, should_commit"
  cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§2 to §5"

param Transactions = 2
param Objects = 2
/// False: serial validation, §4. True: parallel validation, §5.
param Parallel = False

type Object = symmetric x[1..Objects]
type Content = Present | Absent
/// An object of the database, with the number of times that it has been written.
type Version = { content: Content, number: 0..Transactions }
type Number = 0..Transactions
type Phase = Idle | Reading | Validating | Writing | Committed

state database: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }
/// §3.2, the transaction number counter: how many transactions have finished their write phase.
state counter: Number = 0
/// §5: the transactions that are between their read phase and the end of their write phase.
state active: Set<Transaction> = {}

process Transaction as t[1..Transactions] {
  shared phase: Phase = Idle
  /// §3.2 and §5: transactions are numbered when they finish; 0 is none.
  shared number: Number = 0
  /// §2: the copies of what was read, the read set, and of what is to be written, the write set.
  durable copies: Map<Object, Option<Version>> = { o: None for o in Object }
  shared writes: Map<Object, Option<Content>> = { o: None for o in Object }
  durable written: Set<Object> = {}  // as far as the write phase has come
  durable startNumber: Number = 0
  durable finishNumber: Number = 0
  durable finishActive: Set<Transaction> = {}
  /// For the properties: the number of the version that it wrote; 0 is none.
  ghost wrote: Map<Object, Number> = { o: 0 for o in Object }

  define readSet = { o for o in Object where copies[o] ≠ None }
  define writeSet = { o for o in Object where writes[o] ≠ None }
  /// What the transaction sees: what it has written itself, or else the copy that it has read.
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

  /// twrite: without having read it.
  action write(object in Object) when phase = Reading ∧ writes[object] = None { writes[object] := Some(Present) }

  /// tdelete, on a condition: another object is there.
  action deleteIfAnother(object in Object, other in Object)
      when phase = Reading ∧ object ≠ other ∧ sees(object) = Some(Present) ∧ sees(other) = Some(Present) {
    writes[object] := Some(Absent)
  }

  // ----------------------------------------------------------------------------- §4 and §5, validation phase

  /// tend, its first critical section: who has finished by now, and who is about to. In §4 it is the only one: it ends with the
  /// write phase.
  action end when phase = Reading ∧ (Parallel ∨ active = {}) {
    phase := Validating
    finishNumber := counter
    finishActive := active
    before[self] := { t for t in Transaction where t ≠ self ∧ t.phase ∈ {Validating, Writing, Committed} }
    insert self into active
  }

  /// §3.1: transactions that finished while this one was reading have not written what it read (condition 2), and those
  /// that are still writing, or may be, write nothing that it read or writes (condition 3).
  define isValid =
    (∀ t ∈ Transaction: startNumber < t.number ∧ t.number ≤ finishNumber → writeSetOf(t) ∩ readSet = {})
    ∧ (∀ t ∈ finishActive: writeSetOf(t) ∩ (readSet ∪ writeSet) = {})
  define writeSetOf(t: Transaction) = { o for o in Object where t.writes[o] ≠ None }

  action validate when phase = Validating ∧ isValid { phase := Writing }

  /// It gives up its copies, and starts again.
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

  /// One object after the other; others may read in between.
  action writeBack(object in Object) when phase = Writing ∧ object ∈ writeSet ∖ written {
    database[object] := { content: writes[object].value, number: database[object].number + 1 }
    insert object into written
    wrote[object] := database[object].number
  }

  /// tend, its last critical section.
  action commit when phase = Writing ∧ written = writeSet {
    phase := Committed
    counter += 1
    number := counter
    remove self from active
    for o in writeSet { installed[o] := database[o] }
  }
}

define committed = { t for t in Transaction where t.phase = Committed }

/// Who had ended the read phase when a transaction did: those that come before it.
ghost before: Map<Transaction, Set<Transaction>> = { t: {} for t in Transaction }

/// How many of those have written this object.
define writersBefore(t: Transaction, o: Object) = count(u in committed where u ∈ before[t] ∧ u.wrote[o] > 0)

/// §3.1: the execution is equivalent to a serial one, in the order in which transactions ended their read phases. Each has read,
/// and overwritten, what those before it have written, and nothing else.
invariant SerialEquivalence cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§3.1": ∀ t ∈ committed, o ∈ Object:
  (t.copies[o] ≠ None → t.copies[o].value.number = writersBefore(t, o))
  ∧ (t.wrote[o] > 0 → t.wrote[o] = writersBefore(t, o) + 1)

/// §2: the write phase of who has committed is over, and all of its writes have been in the database.
invariant CommittedIsWritten: ∀ t ∈ committed, o ∈ t.writeSet: t.wrote[o] > 0

/// The database without what is being written by somebody who has not committed.
ghost installed: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }

/// §4: with serial validation, each commit is a transaction that is executed in one step. With parallel validation it need not
/// be: who commits later may come before, having read what was overwritten meanwhile (configuration `commitOrder`).
refines SerialExecution with {
  database = installed,
  Transaction.done_ = phase = Committed,
  Transaction.copies = if phase = Committed then copies else { o: None for o in Object },
  Transaction.writes = if phase = Committed then writes else { o: None for o in Object }
}

/// t comes after u in every serial order: t has read or overwritten what u wrote, or overwritten what u read.
define comesAfter(t: Transaction, u: Transaction) = ∃ o ∈ Object:
  (u.wrote[o] > 0 ∧ t.copies[o] ≠ None ∧ t.copies[o].value.number ≥ u.wrote[o])
  ∨ (u.wrote[o] > 0 ∧ t.wrote[o] > u.wrote[o])
  ∨ (u.copies[o] ≠ None ∧ t.wrote[o] > u.copies[o].value.number)

satisfies Isolation with {
  Transaction = Transaction,
  committed = committed,
  dependsOn = { t: { u for u in Transaction where u ≠ t ∧ comesAfter(t, u) } for t in Transaction }
}

/// What each transaction sees to by itself: an object is there. It is said of moments in which nobody is writing.
satisfies DataIntegrity with {
  valid = (∃ t ∈ Transaction: t.phase = Writing) ∨ ∃ o ∈ Object: database[o].content = Present
}

fair weak Transaction.begin,
  Transaction.end,
  Transaction.validate,
  Transaction.abort,
  Transaction.writeBack,
  Transaction.commit

/// Whoever ends first is valid: nobody is in its way.
property SomebodyCommits: ◇ committed ≠ {}
/// §3.3: a transaction that is not valid starts again. Of two, the one that is left has nobody in its way at last. Of three,
/// two that are left may be in each other's way for ever: see the configuration `starves`.
property EveryoneCommits: ◇ committed = Transaction

/// One has read what another has written.
reachable ReadsWhatIsNew: ∃ t ∈ committed, o ∈ Object: t.copies[o] ≠ None ∧ t.copies[o].value.number > 0
/// Two wrote the same object, one after the other.
reachable BothWrite: ∃ o ∈ Object: ∀ t ∈ Transaction: t.phase = Committed ∧ t.wrote[o] > 0
/// §5: two write at the same time, because neither is in the way of the other.
reachable WriteTogether:
  ¬Parallel ∨ ∃ t, u ∈ Transaction: t ≠ u ∧ t.phase = Writing ∧ u.phase = Writing ∧ t.writeSet ≠ {} ∧ u.writeSet ≠ {}
reachable Deleted: ∃ o ∈ Object: database[o].content = Absent ∧ active = {}
reachable NotValid: ∃ t ∈ Transaction: t.phase = Validating ∧ ¬t.isValid ∧ active = {t}
reachable InTheWay: ¬Parallel ∨ ∃ t ∈ Transaction: t.phase = Validating ∧ ¬t.isValid ∧ counter = t.startNumber
terminal when committed = Transaction

/// §3: t2 has read what t1 overwrites while t2 is still reading. It is not valid, and starts again.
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

/// Both doctors want to leave, and each has seen the other. The one who comes second may not.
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
/// §5, with everything but the refinement.
check parallel { Parallel = True }
  checks SerialEquivalence, CommittedIsWritten, Isolation, CommittedForEver, Consistency, SomebodyCommits, EveryoneCommits, BothWrite, WriteTogether, Deleted, NotValid, InTheWay, deadlock
  expect holds
/// §5: the order in which transactions commit is not the serial order.
check commitOrder { Parallel = True } expect violates SerialExecution
/// §5, three that write the same object. One of them commits; the other two abort each other again and again, because each ends
/// while the other, which is not valid, has not yet given up.
check starves { Parallel = True, Objects = 1, Transactions = 3 } expect violates EveryoneCommits
/// §5, three objects.
check deep { Parallel = True, Objects = 3 }
  checks SerialEquivalence, CommittedIsWritten, Isolation, CommittedForEver, Consistency, SomebodyCommits, EveryoneCommits, deadlock
  expect holds
