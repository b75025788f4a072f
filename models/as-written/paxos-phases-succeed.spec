use "../../spec/consensus.spec"

/// Paxos as written in Day 49, "Implementation example" (see docs/sources.md). `paxos_consensus` runs the three phases in the
/// right order, but each phase is a placeholder that succeeds without asking an acceptor. Every proposer therefore reports
/// consensus on its own value.
///
/// Line numbers refer to that article. Each `.await` ends a step. In the fixed version, a phase reaches any subset of the
/// acceptors in one step, and they follow Lamport's "Paxos Made Simple" (2001), §2.2.
model PaxosPhasesSucceed
  cites "Day 49: 高级分布式系统语义分析", "paxos_consensus, prepare_phase, accept_phase, learn_phase"

param Proposers = 2
param Acceptors = 3
/// False: the code as written. True: the fixed version, in which each phase needs a majority of the acceptors.
param AsksAcceptors = False

/// Each proposer has its own proposal number, and proposes that number as its value.
type Value = 1..Proposers

process Acceptor as a[1..Acceptors] {
  shared promised: 0..Proposers = 0
  shared accepted: Option<{ number: 1..Proposers, value: Value }> = None
}

process Proposer as p[1..Proposers] ordered {
  volatile value: Value = index(self)
  volatile result: Option<Value> = None
  define number = index(self)

  task paxosConsensus {
    step prepare {
      // prepare_phase, line 483: always promised. Fix 1 of 2: collect promises, and adopt the latest accepted value.
      if AsksAcceptors {
        pick reached in subsets(Acceptor)  // model only
        let promising = { a for a in reached where number > a.promised }
        for a in promising { a.promised := number }  // model only
        if ¬isQuorum(promising) { goto done }  // paxos_consensus, line 364
        let reported = { a.accepted.value for a in promising where a.accepted ≠ None }
        if reported ≠ {} {
          value := (choose r in reported where ∀ other ∈ reported: other.number ≤ r.number).value  // model only
        }
      }
    }
    step accept {
      // accept_phase, line 488: always accepted. Fix 2 of 2: a majority must accept.
      if AsksAcceptors {
        pick reached in subsets(Acceptor)  // model only
        let accepting = { a for a in reached where number ≥ a.promised }
        for a in accepting { a.promised := number; a.accepted := Some({ number: number, value: value }) }  // model only
        if ¬isQuorum(accepting) { goto done }  // paxos_consensus, line 361
      }
    }
    step learn {
      result := Some(value)  // learn_phase, line 493
    }
  }
}

satisfies Consensus with {
  Process = Proposer,
  Value = Value,
  proposed = Value,
  decided = { p: p.result for p in Proposer },
  correct = Proposer
}
  except Termination because "a proposer whose phase fails returns an error, and the source shows no retry"
reachable BothDecide: ∀ p ∈ Proposer: p.result ≠ None
terminal when ∀ p ∈ Proposer: p at done

check default { } expect violates Agreement
check twin { AsksAcceptors = True } expect holds
