use "../../spec/consensus.spec"

/// Paxos as the document sketches it: `propose_value` gathers promises, counts them, and hands them on to `accept_phase`,
/// which never looks at the values that they carry. So a proposer that comes later has its own value accepted by a majority
/// after a majority has accepted another one, and the learners learn two values.
///
/// The comments name the function of the sketch and the line of the document that a statement stands for. The sketch has
/// no `.await`: each of its three phases is one call that visits all acceptors, or all learners, and is one step here. A
/// visit may fail, and the acceptors' answers that are missing are passed over (lines 733 and 745), so any set of them may
/// be the ones that are reached. `prepare_phase` hands the proposer's id to `Acceptor::prepare`, which takes a request: this
/// is read as the request that `Proposer::prepare` makes. Both proposers count from 0, so their numbers are the same; the
/// twin shows that this alone breaks nothing here, because an acceptor promises a number only once.
model PaxosProposeValue
  cites "06-软件架构理论体系-分布式系统理论", "PaxosConsensus::propose_value"
  cites "06-软件架构理论体系-分布式系统理论", "§4.1"

param Acceptors = 3
param Proposers = 2
/// How often each proposer calls `propose_value`, always with its own value.
param Calls = 2
/// False: as it is written. True: the twin, in which the named line looks at what the promises carry.
param LooksAtPromises = False

type Value = v[1..Proposers] ordered
type Number = 0..Calls
type Proposal = { number: Number, value: Value }

process Acceptor as a[1..Acceptors] {
  shared promised: Number = 0  // Acceptor::new, line 805; 0 stands for None
  shared accepted: Option<Proposal> = None  // Acceptor::new, lines 806 and 807
}

process Learner as l[1..2] {
  shared learned: Option<Value> = None  // Learner::new, line 855: the last value of the list
}

process Proposer as p[1..Proposers] ordered {
  durable number: Number = 0  // Proposer::new, line 771
  volatile value: Value = Value[index(self)]  // propose_value, line 706: the argument
  volatile reported: Option<Proposal> = None  // prepare_phase, line 738: the highest-numbered proposal in its result

  task proposeValue {
    step preparePhase when number < Calls {
      number += 1  // Proposer::prepare, line 777
      value := Value[index(self)]
      pick reached in subsets(Acceptor)  // prepare_phase, line 732: for each acceptor
      let promising = { a for a in reached where number > a.promised }  // Acceptor::prepare, line 813
      for a in promising { a.promised := number }  // Acceptor::prepare, line 818
      reported := highest({ a.accepted.value for a in promising where a.accepted ≠ None })  // lines 734 and 823
      if ¬isQuorum(promising) { reported := None; goto preparePhase }  // propose_value, lines 713 and 725
    }
    step acceptPhase {
      // propose_value, line 715: the value goes on as it came. The twin differs here and nowhere else.
      if LooksAtPromises { value := match reported { Some(proposal): proposal.value, None: value } }
      reported := None
      pick reached in subsets(Acceptor)  // accept_phase, line 744: for each acceptor
      let accepting = { a for a in reached where number ≥ a.promised }  // Acceptor::accept, line 830
      for a in accepting {
        a.promised := number  // Acceptor::accept, line 835
        a.accepted := Some({ number: number, value: value })  // Acceptor::accept, lines 836 and 837
      }
      if ¬isQuorum(accepting) { goto preparePhase }  // propose_value, lines 717 and 722
    }
    step learnPhase {
      pick reached in subsets(Learner)  // learn_phase, lines 754 and 755
      for l in reached { l.learned := Some(value) }  // Learner::learn, line 860
      goto preparePhase  // propose_value, line 720
    }
  }

  define highest(proposals: Set<Proposal>): Option<Proposal> =
    if proposals = {} then None else Some(choose x in proposals where ∀ y ∈ proposals: y.number ≤ x.number)
}

/// The learners decide. That two of them have learned different values is what ignoring the promises leads to.
satisfies Consensus with {
  Process = Learner,
  Value = Value,
  proposed = { Value[index(p)] for p in Proposer where p.number > 0 },
  decided = { l: l.learned for l in Learner },
  correct = Learner
} except Termination because "proposers give up after some calls, and who is to learn may not be reached"
reachable BothPropose: ∀ p ∈ Proposer: p.number > 0
reachable Learned: ∀ l ∈ Learner: l.learned ≠ None
terminal when ∀ p ∈ Proposer: p.number = Calls

/// What the sketch is meant to do: nobody is in the way, and the learners learn the value.
run oneProposer {
  p1.preparePhase with { reached: {a1, a2} }
  p1.acceptPhase with { reached: {a1, a2, a3} }
  p1.learnPhase with { reached: {l1, l2} }
  expect l1.learned = Some(v1) ∧ l2.learned = Some(v1)
}

/// Both count from 0. The one who comes second has its number refused and tries the next one.
run sameNumberTwice {
  p1.preparePhase with { reached: {a1, a2} }
  p2.preparePhase with { reached: {a1, a2, a3} }
  expect p1.number = p2.number ∧ p1 at acceptPhase ∧ p2 at preparePhase
  p2.preparePhase with { reached: {a1, a2, a3} }
  expect p2.number = 2 ∧ p2 at acceptPhase
}

check default { } expect violates Agreement
check twin { LooksAtPromises = True } expect holds
