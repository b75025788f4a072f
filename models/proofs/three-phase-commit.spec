use "../three-phase-commit.spec"

/// A proof that three-phase commit is atomic, and of the condition of Skeen's nonblocking theorem, for any number of
/// sites and with any crashes. As in the paper, there are no partitions.
///
/// Reports of failures are true, so a backup takes over only after all earlier coordinators have failed. A coordinator
/// decides only once every working site is on its side of Prepared, and no stale message can move a site back. Every
/// later coordinator is one of these sites, so it decides the same.
model ThreePhaseProof from ThreePhase
  cites "Skeen, Nonblocking Commit Protocols, SIGMOD 1981", "the fundamental nonblocking theorem"
  cites "分布式架构理论", "§5.1"

assume Sites ≥ 2  // the lemmas read the decisions from the messages, and a single site sends none

/// The site has never failed.
define works(s: Site) = up(s) ∧ ¬s.recovering
/// It works and has not decided.
define isOpen(s: Site) = works(s) ∧ ¬s.decided
define commitSent = sent(Decision { commit: True })
define abortSent = sent(Decision { commit: False })

// ------------------------------------------------------------------------------------------ one coordinator at a time

lemma ReportsAreTrue: ∀ s, p ∈ Site: p ∉ s.operational ∨ sent(Recovered from p) → ¬works(p)
/// While s1 works, it is the coordinator of every site, and there are no backups.
lemma EarlierHaveFailed using ReportsAreTrue:
  ∀ s, p ∈ Site:
    ∧ p < s.coordinator → ¬works(p)
    ∧ sent(Align from s) → s ≠ s1 ∧ (p < s → ¬works(p))
lemma OnlyTheFirstAsks: ∀ s ∈ Site: sent(Transaction from s) ∨ sent(Prepare from s) → s = s1

// ----------------------------------------------------------------------------------------------- the first coordinator

/// Until s1 decides or fails, no other site announces a decision, and its phase shows what it has sent.
lemma FirstKnows using ReportsAreTrue, EarlierHaveFailed, OnlyTheFirstAsks:
  isOpen(s1)
    → (∧ ¬commitSent ∧ ¬abortSent
       ∧ sent(Prepare) → s1.phase = Prepared
       ∧ sent(Transaction) → s1.phase ≠ Initial)
lemma RepliesAreTrue using EarlierHaveFailed, FirstKnows:
  ∀ s ∈ Site:
    ∧ isOpen(s1) ∧ sent(Vote { yes: True } from s) → s.phase ∈ {Waiting, Prepared}
    ∧ isOpen(s1) ∧ sent(Ack from s) → s.phase = Prepared
lemma FirstCounts using EarlierHaveFailed, FirstKnows, AlignedIsTrue:
  ∀ s ∈ s1.answers: isOpen(s1) → (if s1.phase = Prepared then sent(Ack from s) else sent(Vote { yes: True } from s))
/// Prepare means that all sites voted yes. From then on, a site aborts only when it receives that decision.
lemma PrepareIsUnanimous using EarlierHaveFailed, RepliesAreTrue, FirstCounts, BackupsStayPut:
  ∀ s ∈ Site: sent(Prepare) → s.phase ≠ Initial ∧ ¬sent(Align { phase: Initial }) ∧ (s.phase = Aborted → abortSent)
lemma CommitNeedsPrepare using BackupsStayPut:
  ∀ s ∈ Site:
    ∧ s.phase = Prepared ∨ sent(Align { phase: Prepared }) ∨ commitSent → sent(Prepare)
    ∧ s.phase = Committed → commitSent

// ------------------------------------------------------------------------------------------------------------- backups

/// A backup takes over once, and keeps the state that it announces until it decides.
lemma BackupsStayPut using ReportsAreTrue, EarlierHaveFailed, OnlyTheFirstAsks:
  ∀ b ∈ Site, phase ∈ Phase:
    sent(Align { phase } from b) → phase ∉ {Committed, Aborted} ∧ (isOpen(b) → b.coordinator = b ∧ b.phase = phase)
/// A site that has answered a working backup stays in the backup's state until one of them decides.
lemma AlignedIsTrue using ReportsAreTrue, EarlierHaveFailed, OnlyTheFirstAsks, BackupsStayPut:
  ∀ b, s ∈ Site:
    sent(Aligned from s to b) → sent(Align from b) ∧ (isOpen(b) ∧ isOpen(s) → s.coordinator = b ∧ s.phase = b.phase)
lemma BackupsCount using EarlierHaveFailed: ∀ b ∈ Site, s ∈ b.answers: b ≠ s1 → sent(Aligned from s to b)

// ----------------------------------------------------------------------------------------------------------- decisions

/// Site s is in this phase, or would still accept a message that takes it there.
define mayBe(s: Site, phase: Phase) =
  ∨ s.phase = phase
  ∨ (∃ b ∈ Site: b ≥ s.coordinator ∧ sent(Align { phase } from b to s))
  ∨ (phase = Prepared ∧ s.coordinator = s1 ∧ sent(Prepare))

/// After a decision, no working site can be on the other side of Prepared.
lemma DecisionsBind: ∀ s ∈ Site:
  ∧ isOpen(s) ∧ commitSent → ¬mayBe(s, Initial) ∧ ¬mayBe(s, Waiting)
  ∧ isOpen(s) ∧ abortSent → ¬mayBe(s, Prepared)
lemma OneDecision using DecisionsBind, FirstKnows, PrepareIsUnanimous, CommitNeedsPrepare: ¬(commitSent ∧ abortSent)

proof default { crash.total = any, crash.atOnce = any }
  proves Atomicity using PrepareIsUnanimous, CommitNeedsPrepare, OneDecision
  proves Consent using PrepareIsUnanimous, CommitNeedsPrepare, OneDecision
  proves NobodyIsAhead using PrepareIsUnanimous, CommitNeedsPrepare, DecisionsBind, OneDecision
  proves Durability, noModelError

check default { } expect holds
