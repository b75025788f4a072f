use "../../spec/paxos-safety.spec"

/// Paxos proposal numbers as written in Systems Theory §4.1 and Rust Analysis, "Consistency protocols" (see docs/sources.md).
/// Every proposer counts 1, 2, 3, …, although "Paxos Made Simple" (Lamport, 2001, §2.5) requires disjoint sets of numbers. This
/// looks unsafe, but the checker finds no violation: an acceptor promises each number only once, so only one of two proposers
/// with the same number gets a majority, and the other must retry with a higher number. The duplicate numbers only cost time.
///
/// Comments give the source (ST: Systems Theory, RA: Rust Analysis), the function and the line for each statement. Requests
/// and responses are messages that may be delayed, duplicated or lost. Rust Analysis leaves the two phases as stubs (lines 514
/// and 519), so the model takes them from the paper: a proposer adopts the highest-numbered value reported in the promises.
model PaxosEqualNumbers
  cites "06-软件架构理论体系-分布式系统理论", "Proposer::prepare"
  cites "Rust分布式系统深度分析 2025版", "PaxosNode::propose, receive_prepare, receive_accept"

param Acceptors = 3
param Proposers = 2
/// The number of times each proposer calls `propose`.
param Calls = 2
/// False: the code as written. True: the fixed version, in which proposers use disjoint numbers.
param Disjoint = False

type Value = v[1..Proposers] ordered
type Number = 0..Calls*Proposers
type Proposal = { number: Number, value: Value }

message Prepare { number: Number } from Proposer to Acceptor
message Promise { number: Number, accepted: Option<Proposal> } from Acceptor to Proposer
message Accept { number: Number, value: Value } from Proposer to Acceptor
network set

process Proposer as p[1..Proposers] ordered {
  durable calls: 0..Calls = 0
  durable number: Number = 0  // ST Proposer::new, line 771; RA PaxosNode::new, line 487
  durable promises: Set<Acceptor> = {}
  durable highest: Option<Proposal> = None

  task propose {
    step prepare when calls < Calls {
      calls += 1  // model only: counts the calls
      // ST Proposer::prepare, line 777; RA propose, line 502: += 1. Fix: use disjoint numbers.
      number := if Disjoint then (calls - 1) * Proposers + index(self) else number + 1
      promises := {}  // ST prepare_phase, line 730
      highest := None  // ST prepare_phase, line 730
      broadcast Prepare { number } to Acceptor  // ST prepare_phase, line 733
    }
    step accept {
      // ST propose_value, line 725: without a quorum of promises, the proposer retries.
      if ¬isQuorum(promises) { goto prepare }
      let value = match highest { Some(proposal): proposal.value, None: Value[index(self)] }
      broadcast Accept { number, value } to Acceptor  // ST accept_phase, line 745
      goto prepare  // ST propose_value, line 720
    }
  }

  on Promise from acceptor when self at accept ∧ msg.number = number {
    insert acceptor into promises
    if msg.accepted ≠ None ∧ (highest = None ∨ msg.accepted.value.number > highest.value.number) {
      highest := msg.accepted
    }
  }
}

process Acceptor as a[1..Acceptors] {
  durable promised: Number = 0  // RA PaxosNode::new, line 491
  durable accepted: Option<Proposal> = None  // RA PaxosNode::new, lines 492 and 493

  on Prepare from proposer when msg.number > promised {  // RA receive_prepare, line 525
    promised := msg.number  // RA receive_prepare, line 526
    reply Promise { number: msg.number, accepted }  // RA receive_prepare, line 528
  }
  on Accept when msg.number ≥ promised {  // RA receive_accept, line 543
    promised := msg.number  // RA receive_accept, line 544
    accepted := Some({ number: msg.number, value: msg.value })  // RA receive_accept, lines 545 and 546
    insert { number: msg.number, value: msg.value } into allAccepted
  }
  /// Every proposal that this acceptor has ever accepted.
  ghost allAccepted: Set<Proposal> = {}
}

define asked = { { number: n, value: v } for n in Number, v in Value where sent(Accept { number: n, value: v }) }

/// The premises of the safety theorem hold even with duplicate numbers, and so does its conclusion.
satisfies PaxosSafety with {
  Acceptor = Acceptor,
  Number = Number,
  Value = Value,
  lower = { n: 0..n-1 for n in Number },
  proposed = asked,
  answered = { a: { n for n in Number where sent(Promise { number: n } from a) } for a in Acceptor },
  accepted = { a: a.allAccepted for a in Acceptor }
}
reachable SameNumberTwice: ∃ p, q ∈ Proposer: p ≠ q ∧ p.number = q.number ∧ p at accept ∧ q at accept
reachable BothAsk: ∀ v ∈ Value: ∃ x ∈ asked: x.value = v
terminal when ∀ p ∈ Proposer: p.calls = Calls

check default { } checks ValidProposer, ValidAcceptor, Safety, ChosenForEver, SameNumberTwice, BothAsk expect holds
check twin { Disjoint = True, Calls = 1 }
  checks ValidProposer, ValidAcceptor, Safety, ChosenForEver, BothAsk
  expect holds
