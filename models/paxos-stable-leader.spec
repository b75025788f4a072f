use "paxos.spec"

/// Paxos with a distinguished proposer, from Lamport's "Paxos Made Simple" (2001), §2.4. Proposers compete until an election
/// settles on one of them. From then on only that leader starts rounds, and it retries whenever an acceptor has promised a higher
/// number. If a majority of the acceptors is up and messages are eventually delivered, every learner decides.
///
/// The election is an assumption, not an algorithm: no asynchronous protocol can guarantee it (see flp.spec).
model PaxosStableLeader from Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.4"
  cites "Day 49: 高级分布式系统语义分析", "共识算法安全特性"

replace param Learners = 1
/// Before the election, a proposer may use all its rounds but the last. `LeaderCanRetry` shows that the leader needs no more.
replace param Rounds = 2
/// Whether the leader tries again after it was preempted.
param Retries = True

state leader: Option<Proposer> = None
/// The other proposers abandon their rounds. Their messages may still arrive.
action elect(p in Proposer) when leader = None {
  leader := Some(p)
  for other in Proposer where other ≠ p { other.phase := Idle; other.promises := {}; other.highest := None }
}

process Acceptor { replace shared promised: Number = 0 }

process Proposer {
  replace shared phase: Phase = Idle
  replace shared promises: Set<Acceptor> = {}
  replace shared highest: Report = None

  /// §2.2: an acceptor tells a proposer when it has promised a higher number. The model reads the promise directly.
  define isPreempted = ∃ a ∈ up(Acceptor): a.promised > number
  define needsRound = phase = Idle ∨ (Retries ∧ isPreempted)

  replace action prepare when (if leader = None then round < Rounds - 1 else leader = Some(self) ∧ needsRound) {
    round += 1
    phase := Preparing
    promises := {}
    highest := None
    broadcast Prepare { number } to Acceptor
  }
}

remove fault restart because "paxos.spec checks restarts"
fault crash { of: Acceptor, total: 0, restart: False }
fair weak elect, Proposer, Acceptor, Learner

/// The bound on rounds never stops the leader, so termination does not depend on it.
invariant LeaderCanRetry: ∀ p ∈ Proposer: leader = Some(p) ∧ p.needsRound → p.round < Rounds

replace satisfies Consensus with {
  Process = Learner,
  Value = Value,
  proposed = { p.wanted for p in Proposer where p.round > 0 },
  decided = { l: l.decided for l in Learner },
  correct = Learner
}
remove refines Voting because "paxos.spec checks it"
remove satisfies PaxosSafety because "paxos.spec checks it"

reachable LeaderRetries: ∃ p ∈ Proposer: p.round = Rounds
terminal when ∀ l ∈ Learner: l.decided ≠ None

check default { } expect holds
/// A minority of the acceptors may crash.
check minorityCrashes { crash.total = 1 } expect holds
/// Without a majority, nothing is decided.
check majorityCrashes { Proposers = 1, crash.total = 2 } checks Termination expect violates Termination
/// A leader that does not retry stays preempted by a proposer that has since stopped.
check noRetry { Retries = False } checks Termination expect violates Termination
