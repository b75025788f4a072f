use "../spec/consensus.spec"
use "../spec/paxos-safety.spec"
use "voting.spec"

/// Paxos for a single decision, as Lamport tells it in "Paxos Made Simple" (2001): proposers, acceptors and learners choose
/// one value. The phases and the names P1 and P2 are the paper's. Messages may be late, doubled, reordered or never arrive.
model Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2"
  cites "分布式系统深度分析", "Paxos算法"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "定理 49.1"

param Acceptors = 3
param Proposers = 2
param Learners = 2
param Values = Proposers
/// How often a proposer may begin anew with a higher number. The protocol knows no such limit.
param Rounds = 1

type Value = v[1..Values] ordered
type Number = 0..Proposers*Rounds  // 0 is below every proposal
type Proposal = { number: Number, value: Value }
type Report = Option<Proposal>  // what an acceptor has accepted, if anything
type Phase = Idle | Preparing | Accepting

message Prepare { number: Number } from Proposer to Acceptor
message Promise { number: Number, accepted: Report } from Acceptor to Proposer
message Accept { number: Number, value: Value } from Proposer to Acceptor
message Accepted { number: Number, value: Value } from Acceptor to Learner

network set  // what was sent stays: it may arrive late, twice, or never

process Proposer as p[1..Proposers] ordered {
  durable round: 0..Rounds = 0
  volatile phase: Phase = Idle
  volatile promises: Set<Acceptor> = {}
  volatile highest: Report = None  // the highest-numbered proposal that the promises speak of

  /// What this proposer would like to be chosen: p1 wants v1, p2 wants v2.
  define wanted = Value[index(self)]

  /// §2.5: different proposers take their numbers from disjoint sets. p1 has 1, 3, 5, …; p2 has 2, 4, 6, …
  define number = if round = 0 then 0 else (round - 1) * Proposers + index(self)

  /// Phase 1 (a): the proposer takes a new number and asks the acceptors for a promise.
  action prepare bound round < Rounds {
    round += 1
    phase := Preparing
    promises := {}
    highest := None
    broadcast Prepare { number } to Acceptor
  }

  on Promise from acceptor when phase = Preparing ∧ msg.number = number {
    insert acceptor into promises
    match msg.accepted {
      Some(proposal) {
        if highest = None ∨ proposal.number > highest.value.number { highest := Some(proposal) }
      }
      None { }
    }
  }

  /// Phase 2 (a): with promises from a majority it proposes the value of the highest-numbered proposal that they told it
  /// of, and what it wants itself only if there is none.
  action accept when phase = Preparing ∧ isQuorum(promises) {
    phase := Accepting
    broadcast Accept { number, value: match highest { Some(proposal): proposal.value, None: wanted } } to Acceptor
  }
}

process Acceptor as a[1..Acceptors] {
  durable promised: Number = 0  // the highest number that it has answered
  durable accepted: Report = None

  /// Phase 1 (b): it promises to accept nothing below this number, and tells what it has accepted.
  on Prepare from proposer when msg.number > promised {
    promised := msg.number
    reply Promise { number: msg.number, accepted }
  }

  /// Phase 2 (b): it accepts, unless it has promised otherwise (P1a).
  on Accept when msg.number ≥ promised {
    promised := msg.number
    accepted := Some({ number: msg.number, value: msg.value })
    broadcast Accepted { number: msg.number, value: msg.value } to Learner
  }
}

process Learner as l[1..Learners] {
  durable decided: Option<Value> = None

  /// §2.3: a learner finds out that a proposal has been accepted by a majority.
  on Accepted when acceptedByMajority(msg.number, msg.value) { decided := Some(msg.value) }

  define acceptedByMajority(number: Number, value: Value) = isQuorum(
    { a for a in Acceptor where sent(Accepted { number, value } from a to self) }
  )
}

/// §2.5: a process fails and comes back, and knows what it has kept on stable storage: of a proposer, only its number.
fault restart { total: 0 }

/// A proposal is chosen when a majority has accepted it, whether anybody has noticed or not.
define chosen(number: Number, value: Value) = isQuorum(
  { a for a in Acceptor where sent(Accepted { number, value } from a) }
)

/// §2.5, numbers belong to proposers: no two different proposals have the same one.
invariant OneProposalPerNumber: ∀ n ∈ Number, v ∈ Value:
  sent(Accept { number: n, value: v }) → ∀ w ∈ Value: sent(Accept { number: n, value: w }) → w = v

/// §2.2, P2b: once a value is chosen, every proposal with a higher number that a proposer issues has that value.
invariant P2b: ∀ m ∈ Number, v ∈ Value:
  chosen(m, v) → ∀ n ∈ Number, w ∈ Value: m < n ∧ sent(Accept { number: n, value: w }) → w = v

/// §2.2, P1a: what an acceptor has promised never falls back.
step invariant PromisesAreKept: ∀ a ∈ Acceptor: a.promised ≥ old(a.promised)

satisfies Consensus with {
  Process = Learner,
  Value = Value,
  proposed = { p.wanted for p in Proposer where p.round > 0 },
  decided = { l: l.decided for l in Learner },
  correct = Learner
}
  except Termination because "proposers may be in each other's way for ever (Fischer, Lynch & Paterson, 1985), and here rounds are bounded"

/// Acceptors vote in ballots, and proposers see to it that votes are safe: how anybody knows that is what the messages are for.
refines Voting with {
  Ballots = Proposers * Rounds,
  Acceptor.votes = {
    { ballot: n, value: v }
    for n in 1..Proposers*Rounds, v in Value
    where sent(Accepted { number: n, value: v } from self)
  },
  Acceptor.promised = promised
}

/// §2.2: what makes proposers and acceptors valid, and what follows from it. Acceptors' messages tell what they have accepted.
satisfies PaxosSafety with {
  Acceptor = Acceptor,
  Number = Number,
  Value = Value,
  lower = { n: 0..n-1 for n in Number },
  proposed = { { number: n, value: v } for n in Number, v in Value where sent(Accept { number: n, value: v }) },
  answered = { a: { n for n in Number where sent(Promise { number: n } from a) } for a in Acceptor },
  accepted = {
    a: { { number: n, value: v } for n in Number, v in Value where sent(Accepted { number: n, value: v } from a) }
    for a in Acceptor
  }
}

reachable Chosen: ∃ l ∈ Learner: l.decided ≠ None
/// A proposer that gives up what it wanted, because something else may have been chosen already.
reachable GivesWay: ∃ p ∈ Proposer: p.phase = Accepting ∧ match p.highest { Some(h): h.value ≠ p.wanted, None: False }

/// One proposer, nobody in its way.
run choosesAValue {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  expect disabled p1.accept
  deliver Promise from a2 to p1
  p1.accept
  deliver Accept from p1 to a1
  expect disabled deliver Accepted from a1 to l1
  deliver Accept from p1 to a2
  deliver Accepted from a2 to l1
  expect l1.decided = Some(v1) ∧ l2.decided = None
}

/// p1's value is chosen by a1 and a2 before p2 comes. p2 hears of it from a2, and proposes it again instead of its own.
run givesWayToWhatMayBeChosen {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  deliver Promise from a2 to p1
  p1.accept
  deliver Accept from p1 to a1
  deliver Accept from p1 to a2
  expect chosen(1, v1)

  p2.prepare
  deliver Prepare from p2 to a2
  deliver Prepare from p2 to a3
  deliver Promise { accepted: Some({ number: 1, value: v1 }) } from a2 to p2
  deliver Promise { accepted: None } from a3 to p2
  p2.accept
  expect sent(Accept { number: 2, value: v1 } from p2 to a3)
}

/// p2 prepares while p1 has its promises but has proposed nothing yet: p1 comes too late, and p2's value is chosen.
run overtakes {
  p1.prepare
  deliver Prepare from p1 to a1
  deliver Prepare from p1 to a2
  deliver Promise from a1 to p1
  deliver Promise from a2 to p1
  p2.prepare
  deliver Prepare from p2 to a2
  deliver Prepare from p2 to a3
  p1.accept
  deliver Accept from p1 to a1
  expect disabled deliver Accept from p1 to a2
  deliver Promise from a2 to p2
  deliver Promise from a3 to p2
  p2.accept
  deliver Accept from p2 to a2
  deliver Accept from p2 to a3
  expect chosen(2, v2) ∧ ¬chosen(1, v1)
}

check default { } expect holds, states 18816
/// Three ballots: the third proposer hears of two proposals, and has to take the later one.
check ballots { Proposers = 3, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
/// Proposers begin anew: what was promised for one number is worth nothing for the next.
check anew { Rounds = 2, Acceptors = 2, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
/// A process fails and comes back at any moment.
check restarts { restart.total = 1 } expect holds
/// Every proposer may try again.
check deep { Rounds = 2, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
