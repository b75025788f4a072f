use "../../spec/consensus.spec"

/// Paxos as written in Systems Theory §4.1 (see docs/sources.md). `propose_value` collects and counts promises and
/// passes them to `accept_phase`, which ignores the accepted values they report. A later proposer can therefore get its
/// own value accepted by a majority after another value was chosen, and the learners learn two different values.
///
/// Comments give the function and the line in that article for each statement. The code has no `.await`: each of the
/// three phases is one call that visits all acceptors or all learners, and is one step in the model. A visit may fail,
/// and missing responses are skipped (lines 733 and 745), so a phase may reach any subset of the acceptors.
/// `prepare_phase` passes the proposer's id to `Acceptor::prepare`, which expects a request; the model passes the
/// request built by `Proposer::prepare`. Both proposers count from 0 and so use the same numbers. The fixed version
/// shows that this alone is harmless here, because an acceptor promises each number only once.
model PaxosProposeValue
  cites "06-软件架构理论体系-分布式系统理论", "PaxosConsensus::propose_value"
  cites "06-软件架构理论体系-分布式系统理论", "§4.1"

param Acceptors = 3
param Proposers = 2
/// The number of times each proposer calls `propose_value`, always with its own value.
param Calls = 2
/// False: the code as written. True: the fixed version, which adopts the value reported in the promises.
param LooksAtPromises = False
/// Whether the phases of two calls may interleave, as they would across machines. In the source they cannot.
param Concurrent = False

type Value = v[1..Proposers] ordered
type Number = 0..Calls
type Proposal = { number: Number, value: Value }

/// Whether a call is in progress. It borrows `self` exclusively (`&mut self`, line 706) until it returns.
state borrowed: Bool = False

process Acceptor as a[1..Acceptors] {
  shared promised: Number = 0  // Acceptor::new, line 805; 0 stands for None
  shared accepted: Option<Proposal> = None  // Acceptor::new, lines 806 and 807
}

process Learner as l[1..2] ordered {
  shared learned: Option<Value> = None  // Learner::new, line 855: the last value of the list
}

process Proposer as p[1..Proposers] ordered {
  durable number: Number = 0  // Proposer::new, line 771
  volatile value: Value = Value[index(self)]  // propose_value, line 706: the argument
  volatile reported: Option<Proposal> = None  // prepare_phase, line 738: the highest-numbered proposal in its result

  task proposeValue {
    step preparePhase when number < Calls ∧ ¬borrowed {
      number += 1  // Proposer::prepare, line 777
      value := Value[index(self)]
      pick reached in subsets(Acceptor)  // prepare_phase, line 732: for each acceptor
      let promising = { a for a in reached where number > a.promised }  // Acceptor::prepare, line 813
      for a in promising { a.promised := number }  // Acceptor::prepare, line 818
      reported := highest({ a.accepted.value for a in promising where a.accepted ≠ None })  // lines 734 and 823
      if ¬isQuorum(promising) { reported := None; goto preparePhase }  // propose_value, lines 713 and 725
      borrowed := ¬Concurrent  // propose_value, line 706
    }
    step acceptPhase {
      // propose_value, line 715: passes its own value on unchanged. Fix: adopt the highest-numbered reported value.
      if LooksAtPromises { value := match reported { Some(proposal): proposal.value, None: value } }
      reported := None
      pick reached in subsets(Acceptor)  // accept_phase, line 744: for each acceptor
      let accepting = { a for a in reached where number ≥ a.promised }  // Acceptor::accept, line 830
      for a in accepting {
        a.promised := number  // Acceptor::accept, line 835
        a.accepted := Some({ number: number, value: value })  // Acceptor::accept, lines 836 and 837
      }
      if ¬isQuorum(accepting) { borrowed := False; goto preparePhase }  // propose_value, lines 717 and 722
    }
    step learnPhase {
      pick reached in 0..2  // learn_phase, lines 754 and 755: in order, until `?` returns at the first failure
      for l in Learner { if index(l) ≤ reached { l.learned := Some(value) } }  // Learner::learn, line 860
      borrowed := False  // propose_value, line 720
      goto preparePhase  // propose_value, line 720
    }
  }

  define highest(proposals: Set<Proposal>): Option<Proposal> =
    if proposals = {} then None else Some(choose x in proposals where ∀ y ∈ proposals: y.number ≤ x.number)
}

/// The learners are the deciding processes. Ignoring the promises lets two of them learn different values.
satisfies Consensus with {
  Process = Learner,
  Value = Value,
  proposed = { Value[index(p)] for p in Proposer where p.number > 0 },
  decided = { l: l.learned for l in Learner },
  correct = Learner
} except Termination because "proposers stop after a bounded number of calls, and a learner may never be notified"
reachable BothPropose: ∀ p ∈ Proposer: p.number > 0
reachable Learned: ∀ l ∈ Learner: l.learned ≠ None
terminal when ∀ p ∈ Proposer: p.number = Calls

/// The intended behaviour: a single proposer runs unopposed, and the learners learn its value.
run oneProposer {
  p1.preparePhase with { reached: {a1, a2} }
  p1.acceptPhase with { reached: {a1, a2, a3} }
  p1.learnPhase with { reached: 2 }
  expect l1.learned = Some(v1) ∧ l2.learned = Some(v1)
}

/// Both proposers start with the same number. The second is rejected and retries with the next number.
run sameNumberTwice {
  p1.preparePhase with { reached: {a1, a2} }
  p1.acceptPhase with { reached: {} }
  p2.preparePhase with { reached: {a1, a2, a3} }
  expect p1.number = p2.number ∧ p2 at preparePhase
  p2.preparePhase with { reached: {a1, a2, a3} }
  expect p2.number = 2 ∧ p2 at acceptPhase
}

check default { } expect violates Agreement
check twin { LooksAtPromises = True, Concurrent = True } expect holds
