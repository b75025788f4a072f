use "../spec/consensus.spec"
use "../spec/paxos-safety.spec"
use "voting.spec"

/// Single-decree Paxos, from Lamport's "Paxos Made Simple" (2001): proposers, acceptors and learners choose one value.
/// The phases and the names P1 and P2 follow the paper. Messages may be delayed, duplicated, reordered or lost.
model Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2"
  cites "分布式系统深度分析", "Paxos算法"
  cites "分布式架构理论", "§3.1"
  cites "Day 49: 高级分布式系统语义分析", "定理 49.1"

param Acceptors = 3
param Proposers = 2
param Learners = 2
param Values = Proposers
/// The number of proposal numbers that each proposer may try. This bounds the search; the protocol has no such limit.
param Rounds = 1

type Value = v[1..Values] ordered
type Number = 0..Proposers*Rounds  // 0 is lower than every proposal number
type Proposal = { number: Number, value: Value }
type Report = Option<Proposal>  // the proposal that an acceptor has accepted, if any
type Phase = Idle | Preparing | Accepting

message Prepare { number: Number } from Proposer to Acceptor
message Promise { number: Number, accepted: Report } from Acceptor to Proposer
message Accept { number: Number, value: Value } from Proposer to Acceptor
message Accepted { number: Number, value: Value } from Acceptor to Learner

network set  // sent messages stay in the network, so they may be delayed, duplicated or never delivered

process Proposer as p[1..Proposers] ordered {
  durable round: 0..Rounds = 0
  volatile phase: Phase = Idle
  volatile promises: Set<Acceptor> = {}
  volatile highest: Report = None  // the highest-numbered proposal reported in the promises

  /// This proposer's own value: v1 for p1, v2 for p2, and so on.
  define wanted = Value[index(self)]

  /// §2.5: proposers draw their numbers from disjoint sets. p1 uses 1, 3, 5, … and p2 uses 2, 4, 6, …
  define number = if round = 0 then 0 else (round - 1) * Proposers + index(self)

  /// Phase 1(a): the proposer selects a new number and sends a prepare request to the acceptors.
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

  /// Phase 2(a): with promises from a majority, the proposer sends an accept request. Its value is that of the
  /// highest-numbered proposal reported in the promises, or the proposer's own value if they report none.
  action accept when phase = Preparing ∧ isQuorum(promises) {
    phase := Accepting
    broadcast Accept { number, value: match highest { Some(proposal): proposal.value, None: wanted } } to Acceptor
  }
}

process Acceptor as a[1..Acceptors] {
  durable promised: Number = 0  // the highest number it has responded to
  durable accepted: Report = None

  /// Phase 1(b): the acceptor promises to reject lower-numbered proposals, and reports the proposal it has accepted, if any.
  on Prepare from proposer when msg.number > promised {
    promised := msg.number
    reply Promise { number: msg.number, accepted }
  }

  /// Phase 2(b): the acceptor accepts the proposal unless it has promised a higher number (P1a).
  on Accept when msg.number ≥ promised {
    promised := msg.number
    accepted := Some({ number: msg.number, value: msg.value })
    broadcast Accepted { number: msg.number, value: msg.value } to Learner
  }
}

process Learner as l[1..Learners] {
  durable decided: Option<Value> = None

  /// §2.3: a learner learns a value once a majority has accepted the proposal.
  on Accepted when acceptedByMajority(msg.number, msg.value) { decided := Some(msg.value) }

  define acceptedByMajority(number: Number, value: Value) = isQuorum(
    { a for a in Acceptor where sent(Accepted { number, value } from a to self) }
  )
}

/// §2.5: a process that restarts keeps only what is on stable storage. For a proposer, that is its last number.
fault restart { total: 0 }

/// A proposal is chosen once a majority has accepted it, even if no learner knows that yet.
define chosen(number: Number, value: Value) = isQuorum(
  { a for a in Acceptor where sent(Accepted { number, value } from a) }
)

/// §2.5: each number belongs to one proposer, so no two proposals have the same number.
invariant OneProposalPerNumber: ∀ n ∈ Number, v ∈ Value:
  sent(Accept { number: n, value: v }) → ∀ w ∈ Value: sent(Accept { number: n, value: w }) → w = v

/// §2.2, P2b: once a value is chosen, every higher-numbered proposal issued by any proposer has that value.
invariant P2b: ∀ m ∈ Number, v ∈ Value:
  chosen(m, v) → ∀ n ∈ Number, w ∈ Value: m < n ∧ sent(Accept { number: n, value: w }) → w = v

/// §2.2, P1a: an acceptor's promised number never decreases.
step invariant PromisesAreKept: ∀ a ∈ Acceptor: a.promised ≥ old(a.promised)

satisfies Consensus with {
  Process = Learner,
  Value = Value,
  proposed = { p.wanted for p in Proposer where p.round > 0 },
  decided = { l: l.decided for l in Learner },
  correct = Learner
}
  except Termination because "proposers can preempt each other indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds the rounds"

/// Paxos implements Voting: accepting a proposal is a vote, and phase 1 is how a proposer establishes that a value is safe.
refines Voting with {
  Ballots = Proposers * Rounds,
  Acceptor.votes = {
    { ballot: n, value: v }
    for n in 1..Proposers*Rounds, v in Value
    where sent(Accepted { number: n, value: v } from self)
  },
  Acceptor.promised = promised
}

/// §2.2: valid proposers and acceptors imply safety. The Accepted messages record what each acceptor has accepted.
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
/// A proposer adopts another value instead of its own, because that value may already have been chosen.
reachable GivesWay: ∃ p ∈ Proposer: p.phase = Accepting ∧ match p.highest { Some(h): h.value ≠ p.wanted, None: False }

/// A single proposer runs unopposed.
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

/// a1 and a2 choose p1's value before p2 starts. p2 learns of it from a2 and proposes it instead of its own.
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

/// p2 prepares between p1's two phases. p1's accept request fails to reach a majority, and p2's value is chosen.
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
/// Three ballots: the third proposer receives reports of two proposals and must adopt the higher-numbered one.
check ballots { Proposers = 3, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
/// Proposers retry with a new number, for which the earlier promises do not count.
check anew { Rounds = 2, Acceptors = 2, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
/// One process may restart at any point.
check restarts { restart.total = 1 } expect holds
/// Every proposer may retry once.
check deep { Rounds = 2, Learners = 1 }
  checks OneProposalPerNumber, P2b, PromisesAreKept, Agreement, Validity, Integrity
  expect holds
/// With five acceptors, two can be disjoint from a majority.
check five { Acceptors = 5, Learners = 1 } expect holds
