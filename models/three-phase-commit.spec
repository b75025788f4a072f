use "../spec/transactions.spec"

/// Three-phase commit: the central site protocol of Skeen's "Nonblocking Commit Protocols" (SIGMOD 1981), with its
/// termination protocol. An extra state, Prepared, separates voting from committing, so no site commits until every
/// operational site knows that all votes were yes. The sites that survive a failure can therefore always decide.
///
/// Skeen assumes a reliable network that eventually reports every site failure and never reports a false one (action
/// `notice`). A partition causes false reports and breaks the protocol: see the `partitioned` configuration. The
/// paper's states q, w, p, a and c are called Initial, Waiting, Prepared, Aborted and Committed here.
model ThreePhase
  cites "分布式架构理论", "§5.1"
  cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "the central site 3PC protocol", "termination protocols"
  cites "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery in Database Systems, 1987", "§7.5"

param Sites = 3

type Phase = Initial | Waiting | Prepared | Committed | Aborted

message Transaction from Site to Site
message Vote { yes: Bool } from Site to Site
message Prepare from Site to Site
message Ack from Site to Site
message Decision { commit: Bool } from Site to Site
/// Termination protocol: Align asks a site to adopt the backup coordinator's state, and Aligned acknowledges it.
message Align { phase: Phase } from Site to Site
message Aligned from Site to Site
/// A restarted site announces that it had failed.
message Recovered from Site to Site

network set  // sent messages stay in the network, so they may arrive after the sender or receiver has crashed

process Site as s[1..Sites] ordered {  // s1 is the coordinator; the others become backups in index order
  durable phase: Phase = Initial
  /// The current coordinator: s1, or the latest backup this site has heard from. Messages from earlier coordinators are stale.
  durable coordinator: Site = s1
  /// The sites that this site does not know to have failed.
  volatile operational: Set<Site> = Site
  /// The sites that have responded in the current phase: with a yes vote, Ack or Aligned.
  volatile answers: Set<Site> = {}
  /// Whether this site has restarted. A restarted site only waits for the decision.
  durable recovering: Bool = False

  define decided = phase ∈ {Committed, Aborted}
  define leads = coordinator = self ∧ ¬recovering
  define everybodyElse = operational ∖ {self} ⊆ answers

  // ------------------------------------------------------------------------------------------- first phase: vote

  /// q1 → w1: the coordinator sends the transaction to all sites.
  action begin when phase = Initial ∧ self = s1 ∧ leads {
    phase := Waiting
    broadcast Transaction
  }

  /// q → w or q → a: a site votes. A site that votes no aborts immediately.
  on Transaction from site when phase = Initial ∧ site = coordinator ∧ ¬recovering {
    pick yes in Bool
    phase := if yes then Waiting else Aborted
    reply Vote { yes }
  }

  on Vote from site when phase = Waiting ∧ leads ∧ self = s1 ∧ msg.yes { insert site into answers }

  // ------------------------------------------------------------------------------------------ second phase: prepare

  /// w1 → p1: all sites have voted yes. No site may commit until every operational site knows that.
  action prepare when phase = Waiting ∧ self = s1 ∧ leads ∧ answers = Site ∖ {self} {
    phase := Prepared
    answers := {}
    broadcast Prepare
  }

  /// w1 → a1: some site has voted no, or has failed before voting.
  action abort
      when phase = Waiting
        ∧ self = s1
        ∧ leads
        ∧ (∃ p ∈ Site: sent(Vote { yes: False } from p) ∨ p ∉ operational ∪ answers) {
    decide(False)
  }

  /// w → p
  on Prepare from site when phase = Waiting ∧ site = coordinator ∧ ¬recovering {
    phase := Prepared
    reply Ack
  }

  // ------------------------------------------------------------------------------------------- third phase: commit

  on Ack from site when phase = Prepared ∧ leads ∧ self = s1 { insert site into answers }

  /// p1 → c1: all operational sites are prepared.
  action commit when phase = Prepared ∧ self = s1 ∧ leads ∧ everybodyElse { decide(True) }

  /// p → c, w → a, q → a. All decisions agree, so any site, even a restarted one, accepts a decision from any sender.
  on Decision when ¬decided {
    phase := if msg.commit then Committed else Aborted
  }

  procedure decide(commit: Bool) {
    phase := if commit then Committed else Aborted
    answers := {}
    broadcast Decision { commit }
  }

  // -------------------------------------------------------------------------------- termination protocol

  /// The network reports that a site has failed. A restarted site reports its own failure with Recovered.
  action notice(site in Site) when site ∈ operational ∧ site ≠ self ∧ (¬up(site) ∨ partitioned(self, site)) {
    remove site from operational
  }
  on Recovered from site when site ∈ operational { remove site from operational }

  /// The lowest operational site becomes the backup coordinator. In phase 1 it moves all other sites to its own state. A
  /// backup that has already decided skips to phase 2.
  action takeOver when coordinator ∉ operational ∧ (∀ p ∈ operational: self ≤ p) ∧ ¬recovering {
    coordinator := self
    answers := {}
    if decided { broadcast Decision { commit: phase = Committed } } else { broadcast Align { phase } }
  }

  /// A site that has decided keeps its decision, which cannot conflict with any state concurrent with the backup's.
  on Align from backup when backup ≥ coordinator ∧ ¬recovering {
    coordinator := backup
    answers := {}
    if ¬decided { phase := msg.phase }
    reply Aligned
  }

  on Aligned from site when leads ∧ ¬decided { insert site into answers }

  /// Phase 2, the decision rule for backup coordinators: commit in state p, because some site may have committed, and
  /// abort in w or q, because no site can have.
  action terminate when self ≠ s1 ∧ leads ∧ ¬decided ∧ everybodyElse { decide(phase = Prepared) }

  // ------------------------------------------------------------------------------------------------- recovery

  /// A site that had not voted can abort, because no site can have committed. Any other site must wait for the decision.
  on restart {
    recovering := True
    if phase = Initial { phase := Aborted }
    broadcast Recovered
  }
}

/// A site may crash and restart with its durable state.
fault crash { total: 2 }
/// Partitions are outside Skeen's assumptions.
fault partition { total: 0 }
/// Enabled steps eventually happen, and sent messages are eventually delivered.
fair weak Site, heal, restart

/// Termination holds because crashed sites restart and learn the decision, and at least one of the three sites never fails.
satisfies Transactions with {
  Participant = Site,
  outcome = { s: match s.phase { Committed: Committed, Aborted: Aborted, _: Undecided } for s in Site },
  agreed = { s for s in Site where s.phase ∈ {Waiting, Prepared, Committed} }
}

/// The fundamental nonblocking theorem: no local state is concurrent with both a commit and an abort, and no site
/// commits while a participating site does not know that all votes were yes.
invariant NobodyIsAhead cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "the fundamental nonblocking theorem": ∀ a, b ∈ Site:
  a.phase = Committed ∧ up(b) ∧ ¬b.recovering → b.phase ∈ {Prepared, Committed}

/// Nonblocking: a site that never fails eventually decides, regardless of which other sites fail.
property NonBlocking: ∀ s ∈ Site: □ (up(s) ∧ ¬s.recovering) → ◇ s.decided

reachable EveryoneCommits: ∀ s ∈ Site: s.phase = Committed
reachable EveryoneAborts: ∀ s ∈ Site: s.phase = Aborted
/// A backup coordinator can commit, and can also abort a transaction that the coordinator was prepared to commit.
reachable BackupCommits: ∃ b ∈ Site: b ≠ s1 ∧ b.leads ∧ b.phase = Committed ∧ s1.phase = Prepared
reachable BackupAborts: ∃ b ∈ Site: b ≠ s1 ∧ b.leads ∧ b.phase = Aborted ∧ s1.phase = Prepared
/// The first backup also fails, and the second backup decides.
reachable SecondBackup: ∃ a, b ∈ Site: s1 < a ∧ a < b ∧ a.coordinator = a ∧ ¬up(a) ∧ b.leads ∧ b.phase = Committed
reachable LearnedAfterwards: ∃ s ∈ Site: s.recovering ∧ s.phase = Committed

terminal when ∀ s ∈ Site: up(s) → s.decided

/// All sites vote yes, prepare and commit.
run everyoneCommits {
  s1.begin
  deliver Transaction from s1 to s2 with { yes: True }
  deliver Transaction from s1 to s3 with { yes: True }
  deliver Vote from s2 to s1
  expect disabled s1.prepare
  deliver Vote from s3 to s1
  s1.prepare
  deliver Prepare from s1 to s2
  deliver Prepare from s1 to s3
  deliver Ack from s2 to s1
  expect disabled s1.commit
  deliver Ack from s3 to s1
  s1.commit
  deliver Decision from s1 to s2
  expect s1.phase = Committed ∧ s2.phase = Committed ∧ s3.phase = Prepared
}

/// The coordinator crashes with s3 prepared and s2 still waiting. No site can have committed, so s2, the backup, aborts.
run backupAborts {
  s1.begin
  deliver Transaction from s1 to s2 with { yes: True }
  deliver Transaction from s1 to s3 with { yes: True }
  deliver Vote from s2 to s1
  deliver Vote from s3 to s1
  s1.prepare
  deliver Prepare from s1 to s3
  crash s1
  expect disabled s2.takeOver
  s2.notice(s1)
  s2.takeOver
  expect disabled s2.terminate
  deliver Align from s2 to s3
  deliver Aligned from s3 to s2
  s2.terminate
  expect s2.phase = Aborted ∧ s3.phase = Waiting
  expect disabled deliver Prepare from s1 to s3
}

check default { } expect holds
/// Crashed sites never restart, and the survivors decide without them.
check gone { crash.total = 2, crash.restart = False }
  checks Atomicity, Consent, Durability, NobodyIsAhead, NonBlocking, deadlock
  expect holds
/// Total failure: all three sites crash, and after restarting they wait for a decision that none of them knows.
check everybodyFails { crash.total = 3 } expect deadlocks
/// Total failure is safe all the same: a restarted site does not decide for the others, even if they are all down,
/// because they may have decided without it.
check staysSafe { crash.total = 3 } checks Atomicity, Consent, Durability, NobodyIsAhead expect holds
/// Each side of a partition believes that the other has failed, so one side commits and the other aborts.
check partitioned { crash.total = 0, partition.total = 1 } expect violates Atomicity
/// Four sites and three crashes.
check deep { Sites = 4, crash.total = 3 } expect holds
