use "../spec/transactions.spec"

/// Three-phase commit: the central-site protocol of Skeen's "Nonblocking Commit Protocols" (SIGMOD 1981) with its termination
/// protocol. Between "everybody has agreed" and "it is committed" stands one more state, Prepared, so that no site can be
/// committed while another does not know that all have agreed. So whoever is left after a failure can decide.
///
/// Skeen's assumptions: the network delivers what is sent, and tells every site at some moment which others have failed, and
/// never wrongly (action `notice`). In a partition it does tell so wrongly, and the protocol breaks: see the configuration
/// `partitioned`. The names of states are his: q, w, p, a and c are Initial, Waiting, Prepared, Aborted and Committed here.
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
/// The termination protocol's: make your state the backup coordinator's, and tell when you have.
message Align { phase: Phase } from Site to Site
message Aligned from Site to Site
/// A site that has come back says that it has failed.
message Recovered from Site to Site

network set  // what was sent stays: it may arrive late, and after its sender or its receiver has failed

process Site as s[1..Sites] ordered {  // s1 is the coordinator, and who follows is a backup in this order
  durable phase: Phase = Initial
  /// The coordinator that it obeys: the first one, or the last backup that it has heard of. Messages of earlier ones are late.
  durable coordinator: Site = s1
  /// The sites of which it knows no failure.
  volatile operational: Set<Site> = Site
  /// Who has voted yes, acknowledged Prepare, or acknowledged Align; and whether it has asked for that.
  volatile answers: Set<Site> = {}
  /// It has been down, and waits for a decision instead of taking part.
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

  /// q → w or q → a: a site votes. Who votes no has decided.
  on Transaction from site when phase = Initial ∧ site = coordinator ∧ ¬recovering {
    pick yes in Bool
    phase := if yes then Waiting else Aborted
    reply Vote { yes }
  }

  on Vote from site when phase = Waiting ∧ leads ∧ self = s1 ∧ msg.yes { insert site into answers }

  // ------------------------------------------------------------------------------------------ second phase: prepare

  /// w1 → p1: all have voted yes. Nobody may be committed before everybody knows that.
  action prepare when phase = Waiting ∧ self = s1 ∧ leads ∧ answers = Site ∖ {self} {
    phase := Prepared
    answers := {}
    broadcast Prepare
  }

  /// w1 → a1: somebody has voted no, or has failed without a vote.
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

  /// p1 → c1: all sites that have not failed are prepared.
  action commit when phase = Prepared ∧ self = s1 ∧ leads ∧ everybodyElse { decide(True) }

  /// p → c, w → a, q → a, whoever says so: nobody decides otherwise. Also for a site that has been down.
  on Decision when ¬decided {
    phase := if msg.commit then Committed else Aborted
  }

  procedure decide(commit: Bool) {
    phase := if commit then Committed else Aborted
    answers := {}
    broadcast Decision { commit }
  }

  // -------------------------------------------------------------------------------- termination protocol

  /// The network tells that a site has failed. One that has come back tells so itself.
  action notice(site in Site) when site ∈ operational ∧ site ≠ self ∧ (¬up(site) ∨ partitioned(self, site)) {
    remove site from operational
  }
  on Recovered from site when site ∈ operational { remove site from operational }

  /// The first of those that are left is the backup coordinator. Its phase 1 moves all others to its own state. A backup
  /// that has decided goes to phase 2 at once.
  action takeOver when coordinator ∉ operational ∧ (∀ p ∈ operational: self ≤ p) ∧ ¬recovering {
    coordinator := self
    answers := {}
    if decided { broadcast Decision { commit: phase = Committed } } else { broadcast Align { phase } }
  }

  /// Whoever has decided stays: no state that can occur together with the backup's contradicts it.
  on Align from backup when backup ≥ coordinator ∧ ¬recovering {
    coordinator := backup
    answers := {}
    if ¬decided { phase := msg.phase }
    reply Aligned
  }

  on Aligned from site when leads ∧ ¬decided { insert site into answers }

  /// Its phase 2, by the decision rule for backup coordinators: who is in p commits, because somebody may have; who is in w or q
  /// aborts, because nobody can.
  action terminate when self ≠ s1 ∧ leads ∧ ¬decided ∧ everybodyElse { decide(phase = Prepared) }

  // ------------------------------------------------------------------------------------------------- recovery

  /// A site that had not voted knows that nobody has committed. All others have to hear what was decided.
  on restart {
    recovering := True
    if phase = Initial { phase := Aborted }
    broadcast Recovered
  }
}

/// A site fails and comes back with what it wrote down.
fault crash { total: 2 }
/// Not among Skeen's assumptions.
fault partition { total: 0 }
/// Who can go on does so at last, and what is sent arrives at last.
fair weak Site, heal, restart

/// With Termination: whoever fails comes back and hears of the decision, and one of three sites does not fail.
satisfies Transactions with {
  Participant = Site,
  outcome = { s: match s.phase { Committed: Committed, Aborted: Aborted, _: Undecided } for s in Site },
  agreed = { s for s in Site where s.phase ∈ {Waiting, Prepared, Committed} }
}

/// The theorem that makes a protocol nonblocking: no state can occur together with a commit and with an abort elsewhere, and
/// no site is committed while one that takes part has not learned that everybody agrees.
invariant NobodyIsAhead cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "the fundamental nonblocking theorem": ∀ a, b ∈ Site:
  a.phase = Committed ∧ up(b) ∧ ¬b.recovering → b.phase ∈ {Prepared, Committed}

/// Nonblocking: a site that does not fail decides, whoever else fails.
property NonBlocking: ∀ s ∈ Site: □ (up(s) ∧ ¬s.recovering) → ◇ s.decided

reachable EveryoneCommits: ∀ s ∈ Site: s.phase = Committed
reachable EveryoneAborts: ∀ s ∈ Site: s.phase = Aborted
/// A backup coordinator commits, and one aborts what another site was prepared to commit.
reachable BackupCommits: ∃ b ∈ Site: b ≠ s1 ∧ b.leads ∧ b.phase = Committed ∧ s1.phase = Prepared
reachable BackupAborts: ∃ b ∈ Site: b ≠ s1 ∧ b.leads ∧ b.phase = Aborted ∧ s1.phase = Prepared
/// The first backup fails too, and the second one decides.
reachable SecondBackup: ∃ a, b ∈ Site: s1 < a ∧ a < b ∧ a.coordinator = a ∧ ¬up(a) ∧ b.leads ∧ b.phase = Committed
reachable LearnedAfterwards: ∃ s ∈ Site: s.recovering ∧ s.phase = Committed

terminal when ∀ s ∈ Site: up(s) → s.decided

/// All agree, all are prepared, all commit.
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

/// The coordinator fails with one site prepared and the other not. Nobody can be committed, so the backup, which waits, aborts.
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
/// Nobody comes back: those that are left decide without them.
check gone { crash.total = 2, crash.restart = False }
  checks Atomicity, Consent, Durability, NobodyIsAhead, NonBlocking, deadlock
  expect holds
/// All three fail: those that come back wait for each other, and none of them knows.
check everybodyFails { crash.total = 3 } expect deadlocks
/// A partition looks like failures to both sides: one commits, and the other aborts.
check partitioned { crash.total = 0, partition.total = 1 } checks Atomicity expect violates Atomicity
/// Four sites, and three failures.
check deep { Sites = 4, crash.total = 3 } expect holds
