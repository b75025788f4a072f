use "serial-execution.spec"

/// Distributed optimistic transactions. The pages of a database are sharded across stores, and each coordinator runs
/// one transaction at a time through Kung and Robinson's read, validation and write phases. There is no global
/// transaction counter, so each page has a version number and each store validates its own pages. The result of
/// validation is the store's vote in two-phase commit. Page contents are omitted and represented by their version.
model ShardedTransactions
  cites "Day 49: 高级分布式系统语义分析", "execute_distributed_transaction, should_commit"
  cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§2, §3.1, §5"

param Coordinators = 2
param Stores = 2
param Pages = 2
/// The number of attempts that each coordinator may begin.
param Attempts = 1
/// Whether a coordinator continues after its first commit. SerialExecution allows only one transaction per coordinator.
param GoesOn = False

type Page = p[1..Pages] ordered
type Attempt = 0..Attempts
type Version = 0..Coordinators*Attempts
/// The versions of the pages that were read.
type Copies = Map<Page, Option<Version>>
type Access = { reads: Set<Page>, writes: Set<Page> }

define home(page: Page) = Store[(index(page) - 1) mod Stores + 1]
define pagesOf(copies: Copies) = { p for p in Page where copies[p] ≠ None }

message Read { attempt: Attempt, page: Page } from Coordinator to Store
message Copy { attempt: Attempt, page: Page, version: Version } from Store to Coordinator
message Validate { attempt: Attempt, copies: Copies, writes: Set<Page> } from Coordinator to Store
message Vote { attempt: Attempt, valid: Bool } from Store to Coordinator
message Decision { attempt: Attempt, commit: Bool } from Coordinator to Store

network set

process Coordinator as c[1..Coordinators] {
  durable attempt: Attempt = 0
  /// The last attempt that committed at each store. One is enough: a store votes no while it is in doubt about an earlier attempt.
  durable committed: Map<Store, Attempt> = { s: 0 for s in Store }
  volatile phase: Idle | Reading | Validating = Idle
  volatile wanted: Option<Page> = None
  volatile copies: Copies = { p: None for p in Page }
  volatile writes: Set<Page> = {}
  /// The stores that have not voted yet.
  volatile awaited: Set<Store> = {}
  /// The reads and writes of this coordinator's last committed transaction.
  ghost hasRead: Copies = { p: None for p in Page }
  ghost hasWritten: Set<Page> = {}

  define participants = { home(p) for p in pagesOf(copies) }
  define hasCommitted = ∃ s ∈ Store: committed[s] > 0

  /// §2, tbegin
  action begin when phase = Idle bound attempt < Attempts ∧ (GoesOn ∨ ¬hasCommitted) {
    attempt += 1
    phase := Reading
  }

  /// §2, tread
  action read(page in Page) when phase = Reading ∧ wanted = None ∧ copies[page] = None {
    wanted := Some(page)
    send Read { attempt, page } to home(page)
  }

  on Copy when msg.attempt = attempt ∧ wanted = Some(msg.page) {
    copies[msg.page] := Some(msg.version)
    wanted := None
  }

  /// §2, tend. The write set is any subset of the pages that were read.
  action end when phase = Reading ∧ wanted = None ∧ participants ≠ {} {
    pick changed in subsets(pagesOf(copies))
    phase := Validating
    writes := changed
    awaited := participants
    for s in participants {
      let own = { p: if home(p) = s then copies[p] else None for p in Page }
      send Validate { attempt, copies: own, writes: writes ∩ pagesOf(own) } to s
    }
  }

  on Vote from store when msg.valid {
    if phase ≠ Idle ∧ msg.attempt = attempt { remove store from awaited } else {
      // Presumed abort: a finished attempt with no commit record has aborted.
      reply Decision { attempt: msg.attempt, commit: committed[store] = msg.attempt }
    }
  }

  action commit when phase = Validating ∧ awaited = {} {
    for s in participants { committed[s] := attempt }
    hasRead := copies
    hasWritten := writes
    for p in writes { serial[p] += 1 }
    finish(True)
  }

  /// The coordinator aborts after a no vote or a timeout.
  action abort when phase ≠ Idle { finish(False) }

  procedure finish(outcome: Bool) {
    if phase = Validating { send Decision { attempt, commit: outcome } to participants }
    phase := Idle
    wanted := None
    copies := { p: None for p in Page }
    writes := {}
    awaited := {}
  }
}

process Store as s[1..Stores] ordered {
  /// The version of each page that has been written.
  durable pages: Copies = { p: None for p in Page }
  /// The last attempt of each coordinator that passed validation here.
  durable validated: Map<Coordinator, Attempt> = { c: 0 for c in Coordinator }
  /// §5: the validated attempts whose write phase has not finished.
  durable active: Map<Coordinator, Option<Access>> = { c: None for c in Coordinator }

  define versionOf(page: Page) = if pages[page] = None then 0 else pages[page].value

  on Read { reply Copy { attempt: msg.attempt, page: msg.page, version: versionOf(msg.page) } }

  /// §3.1: neither a finished transaction (condition 2) nor an active one (condition 3) writes to the read set. Stores
  /// may validate in different orders, so conflicts with active transactions are checked in both directions.
  on Validate from coordinator when msg.attempt > validated[coordinator] {
    let reads = pagesOf(msg.copies)
    let others = { active[c].value for c in Coordinator where active[c] ≠ None }
    let valid =
      active[coordinator] = None
      ∧ (∀ p ∈ reads: msg.copies[p] = Some(versionOf(p)))
      ∧ (∀ other ∈ others: other.writes ∩ reads = {} ∧ other.reads ∩ msg.writes = {})
    if valid {
      validated[coordinator] := msg.attempt
      active[coordinator] := Some({ reads: reads, writes: msg.writes })
    }
    reply Vote { attempt: msg.attempt, valid }
  }

  /// §2, the write phase.
  on Decision from coordinator when active[coordinator] ≠ None ∧ msg.attempt = validated[coordinator] {
    if msg.commit { for p in active[coordinator].value.writes { pages[p] := Some(versionOf(p) + 1) } }
    active[coordinator] := None
  }
}

fault restart { total: 0 }

/// The page versions that would result if each transaction ran atomically at its commit point.
ghost serial: Map<Page, Version> = { p: 0 for p in Page }

/// §3.1: a transaction that is ready to commit has read the latest committed version of each page.
invariant SerialEquivalence cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§3.1": ∀ c ∈ Coordinator:
  c.phase = Validating ∧ c.awaited = {} → ∀ p ∈ pagesOf(c.copies): c.copies[p] = Some(serial[p])

define isOwed(c: Coordinator, s: Store, p: Page) =
  s.active[c] ≠ None ∧ s.validated[c] = c.committed[s] ∧ p ∈ s.active[c].value.writes

/// Every committed write is either applied or pending at its store, and no other write is applied.
invariant AllOrNothing: ∀ p ∈ Page:
  serial[p] = home(p).versionOf(p) + count(c in Coordinator where isOwed(c, home(p), p))

type Content = Present | Absent

refines SerialExecution with {
  Transactions = Coordinators,
  Objects = Pages,
  Transaction = Coordinator,
  Object = Page,
  database = { p: { content: Present, number: serial[p] } for p in Page },
  Transaction.done_ = hasCommitted,
  Transaction.copies = {
    p: if hasRead[p] = None then None else Some({ content: Present, number: hasRead[p].value })
    for p in Page
  },
  Transaction.writes = { p: if p ∈ hasWritten then Some(Present) else None for p in Page }
}

reachable AllWriteAll: ∀ c ∈ Coordinator: c.hasWritten = Page ∧ pagesOf(c.hasRead) = Page
reachable GivenUp: ∃ c ∈ Coordinator, s ∈ Store: ¬c.hasCommitted ∧ s.validated[c] > 0 ∧ s.active[c] = None

check default { restart.total = 1 } expect holds
/// Messages from one attempt arrive during the next.
check again { Coordinators = 1, Attempts = 2, GoesOn = True, restart.total = 1 }
  checks SerialEquivalence, AllOrNothing
  expect holds
/// The next transaction uses different pages of a store that is still in doubt about the previous one.
check oneStore { Coordinators = 1, Stores = 1, Attempts = 2, GoesOn = True } checks AllOrNothing expect holds
/// Two coordinators may abort each other and retry.
check deep { Stores = 1, Pages = 1, Attempts = 2, restart.total = 3 } expect holds
/// Like `default`, but without restarts, for a quick search.
check small { } expect holds
