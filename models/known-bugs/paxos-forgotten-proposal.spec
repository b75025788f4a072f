use "../paxos.spec"

/// Paxos (`paxos.spec`) with acceptors that keep the accepted proposal only in memory. Lamport (2001, §2.2) requires an
/// acceptor to remember its highest-numbered accepted proposal across crashes. An acceptor that forgets it leaves the
/// next proposer free to propose any value, and two values are chosen.
model PaxosForgottenProposal from Paxos
  cites "Lamport, Paxos Made Simple, 2001", "§2.2"

process Acceptor {
  /// The bug: the accepted proposal is not on stable storage.
  replace volatile accepted: Report = None
}

check default { restart.total = 1, Learners = 1 } expect violates Safety
