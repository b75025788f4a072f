use "../../spec/paxos-safety.spec"

/// Proposal numbers as the documents sketch them: every proposer counts 1, 2, 3, … from 0, so that two proposers use the same
/// numbers. "Paxos Made Simple" (Lamport, 2001, §2.5) asks for disjoint sets, and the suspicion is that two values could be
/// chosen under one number. The checker finds nothing of the kind: an acceptor promises a number once, so only one of two
/// proposers with the same number gets a majority, and the other one has to count on. What the sketches lose is time.
///
/// The comments name the document (D2: 06-软件架构理论体系-分布式系统理论, D4: Rust分布式系统深度分析 2025版), the function, and the line
/// that a statement stands for. Requests and answers are messages that may be late, doubled or lost; the phases, which the
/// second sketch leaves empty (D4, lines 514 and 519), are those of the paper, and look at what the promises carry.
model PaxosEqualNumbers
  cites "06-软件架构理论体系-分布式系统理论", "Proposer::prepare"
  cites "Rust分布式系统深度分析 2025版", "PaxosNode::propose, receive_prepare, receive_accept"

param Acceptors = 3
param Proposers = 2
/// How often each proposer calls `propose`.
param Calls = 2
/// False: as it is written. True: the twin, in which the named line keeps the proposers' numbers apart.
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
  durable number: Number = 0  // D2 Proposer::new, line 772; D4 PaxosNode::new, line 487
  durable promises: Set<Acceptor> = {}
  durable highest: Option<Proposal> = None

  task propose {
    step prepare when calls < Calls {
      calls += 1  // ours: how often it has called
      // D2 Proposer::prepare, line 778; D4 propose, line 502: += 1. The twin differs here and nowhere else.
      number := if Disjoint then (calls - 1) * Proposers + index(self) else number + 1
      promises := {}  // D2 prepare_phase, line 730
      highest := None  // D2 prepare_phase, line 730
      broadcast Prepare { number } to Acceptor  // D2 prepare_phase, line 733
    }
    step accept {
      // Whoever hears nothing, or too little, calls again: D2 propose_value, line 725.
      if ¬isQuorum(promises) { goto prepare }
      let value = match highest { Some(proposal): proposal.value, None: Value[index(self)] }
      broadcast Accept { number, value } to Acceptor  // D2 accept_phase, line 745
      goto prepare  // D2 propose_value, line 720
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
  durable promised: Number = 0  // D4 PaxosNode::new, line 491
  durable accepted: Option<Proposal> = None  // D4 PaxosNode::new, lines 492 and 493

  on Prepare from proposer when msg.number > promised {  // D4 receive_prepare, line 525
    promised := msg.number  // D4 receive_prepare, line 526
    reply Promise { number: msg.number, accepted }  // D4 receive_prepare, line 528
  }
  on Accept when msg.number ≥ promised {  // D4 receive_accept, line 543
    promised := msg.number  // D4 receive_accept, line 544
    accepted := Some({ number: msg.number, value: msg.value })  // D4 receive_accept, lines 545 and 546
    insert { number: msg.number, value: msg.value } into allAccepted
  }
  /// Everything that it has ever accepted.
  ghost allAccepted: Set<Proposal> = {}
}

define asked = { { number: n, value: v } for n in Number, v in Value where sent(Accept { number: n, value: v }) }

/// The theorem's conditions hold without any care for the numbers, and so does what follows from them.
satisfies PaxosSafety with {
  Acceptor = Acceptor,
  Number = Number,
  Value = Value,
  proposed = asked,
  accepted = { a: a.allAccepted for a in Acceptor }
}
reachable SameNumberTwice: ∃ p, q ∈ Proposer: p ≠ q ∧ p.number = q.number ∧ p at accept ∧ q at accept
reachable BothAsk: ∀ v ∈ Value: ∃ x ∈ asked: x.value = v
terminal when ∀ p ∈ Proposer: p.calls = Calls

check default { } checks ValidProposer, ValidAcceptor, Safety, ChosenForEver, SameNumberTwice, BothAsk expect holds
check twin { Disjoint = True, Calls = 1 }
  checks ValidProposer, ValidAcceptor, Safety, ChosenForEver, BothAsk
  expect holds
